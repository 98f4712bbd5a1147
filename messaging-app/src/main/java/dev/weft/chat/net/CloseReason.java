package dev.weft.chat.net;

import java.util.Locale;

/** Why a connection ended or was never established. Each reason has a counter. */
enum CloseReason {
    /** The peer closed the connection, or its machine reset it. */
    ENDED_BY_PEER("the other side closed it"),
    /** Nothing was received for too long. */
    SILENT("nothing was heard for too long"),
    /** The address does not respond. */
    UNREACHABLE("nobody answers there"),
    /** The peer is not reading the data sent to it. */
    SLOW_READER("the other side does not read"),
    /** A frame is larger than allowed. */
    OVERSIZE("a frame was too large"),
    /** The handshake is not in canonical form. */
    MALFORMED("what came was malformed"),
    /** The core rejected a frame as malformed or as a protocol violation. */
    REFUSED("what came was refused"),
    /** The source address belongs to no member that is present. */
    NOT_A_MEMBER("the address belongs to no member that is present"),
    /** The member at that address announces no chat, or a different key. */
    WRONG_KEY("the member at that address announces another key, or none"),
    WRONG_NETWORK("it belongs to another network"),
    NO_COMMON_VERSION("the two programs have no version in common"),
    /** The peer's proof of key ownership is invalid. */
    FORGED("the signature of the handshake is wrong"),
    /** A later start of the same chat is known. */
    OLD_INCARNATION("a later start of the same chat is known"),
    /** The chat has restarted and opened a new connection. */
    NEWER_START("the other side has started again"),
    /** The same two chats have another connection. */
    DUPLICATE("there is another connection to the same chat"),
    /** The handshake took too long. */
    HANDSHAKE_TIMEOUT("the handshake took too long"),
    /** More connections than allowed. */
    TOO_MANY("there are too many connections"),
    /** The agent no longer lists the peer as a present member, or lists it with a different key. */
    MEMBER_GONE("the agent does not show it as a present member with this key any more"),
    /** This program is stopping or restarting. */
    ENDING("this side closed it");

    private final String text;

    CloseReason(String text) {
        this.text = text;
    }

    /** The name used in counters and log lines. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A description for the user. */
    public String text() {
        return text;
    }
}
