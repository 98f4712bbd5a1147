/** The state that the agent wants the kernel to have, the state that it has, and the one way from that to this. */
@NullMarked
package dev.weft.agent.kernel;

import org.jspecify.annotations.NullMarked;
