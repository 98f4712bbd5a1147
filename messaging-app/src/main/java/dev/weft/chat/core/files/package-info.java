/** File transfer between chats: offers, holders, download permissions, and pieces. */
@NullMarked
package dev.weft.chat.core.files;

import org.jspecify.annotations.NullMarked;
