/** Finds the endpoints of members that the ledger does not hold: in tokens, behind DNS names, and over TCP. */
@NullMarked
package dev.weft.agent.endpoint;

import org.jspecify.annotations.NullMarked;
