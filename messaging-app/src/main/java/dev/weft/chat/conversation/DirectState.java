package dev.weft.chat.conversation;

import java.util.Locale;

/**
 * What is known of a direct message. Only evidence moves it, and every move is stored with its evidence.
 *
 * <pre>
 * from                      what happens                                  to
 * (nothing)                 somebody writes it                            QUEUED
 * QUEUED                    handed to a connection to its receiver        SENT
 * SENT                      that connection broke                         UNKNOWN
 * SENT                      this daemon was started again                 UNKNOWN
 * UNKNOWN                   handed to a new connection, same id           SENT
 * QUEUED, SENT, UNKNOWN     its time is over                              EXPIRED
 * QUEUED, SENT, UNKNOWN     the receiver left, was revoked, or replaced   EXPIRED
 * any but DELIVERED         a valid receipt                               DELIVERED
 * DELIVERED                 whatever                                      DELIVERED
 * </pre>
 */
public enum DirectState {
    /** Not sent yet: the receiver is unreachable, or earlier messages are waiting for their receipts. */
    QUEUED,
    /** Handed to a connection that is still open; no receipt yet. */
    SENT,
    /** The receiver has stored it and signed a receipt. */
    DELIVERED,
    /** Sent, but the connection broke before a receipt came, so it may or may not have arrived. */
    UNKNOWN,
    /** No longer retried. A late receipt still counts. */
    EXPIRED;

    /** Whether delivery is still being attempted. */
    public boolean isOpen() {
        return this == QUEUED || this == SENT || this == UNKNOWN;
    }

    /** The name used in output and JSON: {@code queued}, … */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
