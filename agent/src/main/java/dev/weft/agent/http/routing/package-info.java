/** Carries out the requests about routes, exits and guests. */
@NullMarked
package dev.weft.agent.http.routing;

import org.jspecify.annotations.NullMarked;
