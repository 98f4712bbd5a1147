/** What this machine has seen of each member over time, the events that follow from it, and its journal. */
@NullMarked
package dev.weft.controlplane.account;

import org.jspecify.annotations.NullMarked;
