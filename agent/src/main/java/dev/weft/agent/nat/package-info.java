/** Gets through address translation that offers no help: learns the outer ports, and times the first packets. */
@NullMarked
package dev.weft.agent.nat;

import org.jspecify.annotations.NullMarked;
