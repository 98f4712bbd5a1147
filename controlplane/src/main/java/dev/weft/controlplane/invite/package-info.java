/** Invites: the token that lets a machine join, and the members that it should contact. */
@NullMarked
package dev.weft.controlplane.invite;

import org.jspecify.annotations.NullMarked;
