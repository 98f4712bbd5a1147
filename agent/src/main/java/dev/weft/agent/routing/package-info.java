/** Offers, approves and reports routes, exits and guests. The reconciler carries them out. */
@NullMarked
package dev.weft.agent.routing;

import org.jspecify.annotations.NullMarked;
