/** TCP connections to other chats on mesh addresses: authentication, framing and limits. */
@NullMarked
package dev.weft.chat.net;

import org.jspecify.annotations.NullMarked;
