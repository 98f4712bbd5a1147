package dev.weft.chat.net;

import java.util.Locale;

/** Why a connection ended or was never established. Each reason has a counter. */
enum CloseReason {
    /** The peer closed the connection, or its machine reset it. */
    ENDED_BY_PEER,
    /** Nothing was received for too long. */
    SILENT,
    /** The address does not respond. */
    UNREACHABLE,
    /** The peer is not reading the data sent to it. */
    SLOW_READER,
    /** A frame is larger than allowed. */
    OVERSIZE,
    /** The handshake is not in canonical form. */
    MALFORMED,
    /** The core rejected a frame as malformed or as a protocol violation. */
    REFUSED,
    /** The source address belongs to no member that is present. */
    NOT_A_MEMBER,
    /** The member at that address announces no chat, or a different key. */
    WRONG_KEY,
    WRONG_NETWORK,
    NO_COMMON_VERSION,
    /** The peer's proof of key ownership is invalid. */
    FORGED,
    /** A later start of the same chat is known. */
    OLD_INCARNATION,
    /** The chat has restarted and opened a new connection. */
    NEWER_START,
    /** The same two chats have another connection. */
    DUPLICATE,
    /** The handshake took too long. */
    HANDSHAKE_TIMEOUT,
    /** More connections than allowed. */
    TOO_MANY,
    /** The agent no longer lists the peer as a present member, or lists it with a different key. */
    MEMBER_GONE,
    /** This program is stopping or restarting. */
    ENDING;

    /** The name used in counters and log lines. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
