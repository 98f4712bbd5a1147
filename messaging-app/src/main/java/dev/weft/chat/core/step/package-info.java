/** State shared by all parts of the chat protocol: settings, peers, connections and the effects of a step. */
@NullMarked
package dev.weft.chat.core.step;

import org.jspecify.annotations.NullMarked;
