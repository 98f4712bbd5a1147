/** The wire protocol between chats: frames and their encoding, signing and sealing. */
@NullMarked
package dev.weft.chat.core.frame;

import org.jspecify.annotations.NullMarked;
