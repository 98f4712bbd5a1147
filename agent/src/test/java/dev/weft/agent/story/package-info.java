/** Stories, each of which is written once against {@link Stage}, and runs in the virtual world or in a lab. */
@NullMarked
package dev.weft.agent.story;

import org.jspecify.annotations.NullMarked;
