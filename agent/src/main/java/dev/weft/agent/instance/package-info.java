/** The network folders on this machine: their ownership, and migration from an earlier version's layout. */
@NullMarked
package dev.weft.agent.instance;

import org.jspecify.annotations.NullMarked;
