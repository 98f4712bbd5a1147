package dev.weft.controlplane.nodeplane.step;

/** Why a datagram, or a part of one, was not used. Each is counted. */
public enum DropReason {
    TOO_LONG("too-long"),
    TOO_SHORT("too-short"),
    WRONG_VERSION("wrong-version"),
    UNKNOWN_TYPE("unknown-type"),
    /** Exceeds the rate limit for its source address; dropped unopened. */
    SOURCE_RATE("source-rate"),
    /** Claims a sender that is not known here. */
    UNKNOWN_SENDER("unknown-sender"),
    /** Does not open: sealed for somebody else, altered, or forged. */
    NOT_OPENED("not-opened"),
    /** Was received before. */
    REPLAYED("replayed"),
    /** From an earlier run of its sender. */
    STALE_SESSION("stale-session"),
    /** From an expelled node. */
    REVOKED_SENDER("revoked-sender"),
    /** Opens, but is not a valid packet. */
    MALFORMED("malformed"),
    /** The limit on peer sessions has been reached. */
    TOO_MANY_PEERS("too-many-peers"),
    /** An introduction that is not accepted. */
    INTRODUCTION_REFUSED("introduction-refused"),
    /** Exceeds the rate limit for introductions. */
    INTRODUCTION_RATE("introduction-rate"),
    /** A call that is not a known member's, not of this time, repeated, or beyond the rate limit. */
    CALL_IGNORED("call-ignored"),
    /** Exceeds the limit on concurrent indirect pings. */
    RELAY_LIMIT("relay-limit"),
    /** Exceeds the peer's rate limit for sync. */
    SYNC_RATE("sync-rate"),
    /** Too many packets are waiting for their entries to be checked. */
    BACKLOG("backlog"),
    /** Carries an entry that cannot be decoded. */
    MALFORMED_ENTRY("malformed-entry");

    private final String word;

    DropReason(String word) {
        this.word = word;
    }

    /** The counter's name: {@code dropped.not-opened}. */
    public String counter() {
        return "dropped." + word;
    }
}
