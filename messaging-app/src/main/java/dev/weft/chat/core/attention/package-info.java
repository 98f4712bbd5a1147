/** Notifications for new messages, the count of unread mentions, and reactions and edits. */
@NullMarked
package dev.weft.chat.core.attention;

import org.jspecify.annotations.NullMarked;
