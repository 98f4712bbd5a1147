package dev.weft.chat.conversation;

/** Limits that apply to every sender. */
public final class ChatLimits {
    /** Includes the frame's type but not its length prefix. */
    public static final int MAX_FRAME_BYTES = 128 * 1024;

    /** The text of one message, in UTF-8. */
    public static final int MAX_TEXT_BYTES = 4_000;

    /** Known chat nodes, including those that have left. */
    public static final int MAX_AUTHORS = 1_024;

    /** Direct messages to one receiver that have no receipt yet. */
    public static final int MAX_OPEN_DIRECTS_PER_PEER = 1_000;

    public static final int MAX_OPEN_DIRECTS = 10_000;

    /** Gaps that are shown. */
    public static final int MAX_GAPS = 500;

    public static final int MAX_PARENTS = 32;

    /** A whole group message, including its envelope. */
    public static final int MAX_ENTRY_BYTES = 6_144;

    public static final int MAX_DIRECT_BYTES = 4_608;
    public static final int MAX_ENTRIES_PER_ANSWER = 64;
    public static final int MAX_RANGES_PER_AUTHOR = 32;

    /** No real feed is this long; a higher number can only be an attempt to cause an overflow. */
    public static final long MAX_SEQUENCE = 1L << 40;

    /** Hybrid times end in the year 4000. */
    public static final long MAX_TIME = 64_060_588_800_000L << 16;

    /**
     * Nodes neither jump to a time beyond the year 3000 nor build on a message with such a time. Otherwise one message
     * at the very end of the range would leave no later time for others to use.
     */
    public static final long LATE_TIME = 32_503_680_000_000L << 16;

    /**
     * Beyond {@link #LATE_TIME}, a time is adopted only if it is at most this far past the last one, so that no peer
     * can use up the rest of the range.
     */
    public static final long LATE_STEP = 1L << 20;

    public static final long MAX_START_NUMBER = 1L << 62;

    /** The most that a peer can make a node raise its start number at once. */
    public static final long MAX_START_JUMP = 1L << 32;

    /** File bytes in one frame. */
    public static final int MAX_PIECE_BYTES = 64 * 1024;

    /** Files that one frame may advertise. */
    public static final int MAX_FILES_PER_FRAME = 1_000;

    /** Rooms that a chat knows, including those it has left. */
    public static final int MAX_ROOMS = 200;

    /** Rooms created by one member, so that a single member cannot use up {@link #MAX_ROOMS}. */
    public static final int MAX_ROOMS_PER_CREATOR = 50;

    public static final int MAX_ROOM_MEMBERS = 50;
    public static final int MAX_ROOM_NAME_CHARACTERS = 60;

    /** Additions and departures kept per room. */
    public static final int MAX_ROOM_CHANGES = 256;

    /** The newest messages of a room that two members compare. */
    public static final int MAX_ROOM_MESSAGES_COMPARED = 4_000;

    /** Other machines that one machine may claim for its user. */
    public static final int MAX_MACHINES_NAMED = 8;

    public static final int MAX_PERSON_NAME_CHARACTERS = 32;

    /** Claims about persons in one frame. */
    public static final int MAX_CLAIMS_PER_FRAME = 128;

    private ChatLimits() {}
}
