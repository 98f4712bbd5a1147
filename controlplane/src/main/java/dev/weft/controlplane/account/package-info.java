/** What this machine has seen of each member over time, and the events that follow from it. */
@NullMarked
package dev.weft.controlplane.account;

import org.jspecify.annotations.NullMarked;
