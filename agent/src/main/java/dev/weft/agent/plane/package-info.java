/** Selects this machine's control plane: by its settings, a local user's choice, or an admin's network-wide order. */
@NullMarked
package dev.weft.agent.plane;

import org.jspecify.annotations.NullMarked;
