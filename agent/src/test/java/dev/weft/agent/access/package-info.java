/** Tests of who has which access that know only what commands print and what devices can do. */
@NullMarked
package dev.weft.agent.access;

import org.jspecify.annotations.NullMarked;
