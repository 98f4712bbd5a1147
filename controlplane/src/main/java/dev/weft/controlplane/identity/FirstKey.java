package dev.weft.controlplane.identity;

/**
 * The WireGuard key with which a run of a node began. A backup may hold one that the node has replaced since.
 *
 * @param used the key in the file
 * @param announced the key in the stored ledger, which differs after a crash in the middle of a rotation
 */
public record FirstKey(PublicKey32 used, PublicKey32 announced) {
    /** Whether the node still uses this key, although its own feed has gone on to another. */
    public boolean isRetired(PublicKey32 usedNow, PublicKey32 announcedNow) {
        return usedNow.equals(used) && !announcedNow.equals(used) && !announcedNow.equals(announced);
    }
}
