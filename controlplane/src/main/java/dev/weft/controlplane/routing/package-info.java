/** What lies beyond the members, as facts in the ledger: routes to other networks, exits, and guests. */
@NullMarked
package dev.weft.controlplane.routing;

import org.jspecify.annotations.NullMarked;
