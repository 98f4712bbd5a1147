/** Rooms: membership, message delivery and detection of missing messages. */
@NullMarked
package dev.weft.chat.core.rooms;

import org.jspecify.annotations.NullMarked;
