package dev.weft.simulator.scale.weft;

/**
 * One feed entry, without keys or signatures. All nodes share the same object.
 *
 * @param order the entry's position among all entries of the run; serves as its time
 * @param target the accused node, or the author if this is not an accusation
 * @param life the accused incarnation of the target
 * @param ownLife the author's incarnation as of this entry
 * @param hash the entry's contribution to digests
 * @param bytes the size on the wire
 */
record Statement(
        long order,
        int author,
        int sequence,
        Kind kind,
        int target,
        int life,
        boolean refused,
        int ownLife,
        long hash,
        int bytes) {
    /** The type of entry. */
    enum Kind {
        ANNOUNCED,
        SUSPECTED,
        DEAD,
        /** Part of the access rules; does not affect any member's status. */
        RULES
    }
}
