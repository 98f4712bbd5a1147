package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.event.Event.RecoveryBegun;
import dev.weft.controlplane.ledger.event.Event.RecoveryKey;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Knows a network's recovery key, which the holder of the founder's key must not be able to exchange.
 *
 * <p>The salt of the genesis commits to the key, so the network's id does too. In a network founded without one, the
 * founder names the key in an entry. A thief can sign a rival that looks older, and no rule about a set of entries can
 * tell the two apart. So a ledger keeps the key that it saw first, and never holds a rival.
 */
public final class RecoveryKeys {
    private static final byte[] MARK = "wrk1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] DOMAIN = "weft-recovery-salt-1\0".getBytes(StandardCharsets.US_ASCII);

    private @Nullable Entry genesis;
    private byte[] salt = {};
    private @Nullable Entry designation;
    private @Nullable NodeId signer;

    /** The salt of a genesis that commits to this recovery key. */
    public static byte[] salt(PublicKey32 founder, PublicKey32 recoveryKey) {
        return ByteBuffer.allocate(Genesis.SALT_BYTES)
                .put(MARK)
                .put(
                        Hashes.sha256(DOMAIN, founder.toBytes(), recoveryKey.toBytes()),
                        0,
                        Genesis.SALT_BYTES - MARK.length)
                .array();
    }

    /** Finds the recovery key: the one that the genesis commits to, or else the first that is named (rule 8). */
    void taken(Entry entry, Event event) {
        if (event instanceof Genesis founding && entry.sequence() == 1) {
            genesis = entry;
            salt = founding.salt();
        } else if (event instanceof RecoveryBegun begun && entry.sequence() == 1) {
            signer = entry.author();
            designationIn(begun).ifPresent(this::keep);
        } else if (event instanceof RecoveryKey) {
            keep(entry);
        }
    }

    private void keep(Entry entry) {
        if (designation == null && keyIn(entry).isPresent()) {
            designation = entry;
        }
    }

    /** The key that the entry names, if it is the founder's and the genesis commits to none. */
    private Optional<PublicKey32> keyIn(@Nullable Entry entry) {
        return entry != null
                        && entry.kind() == EventCodec.RECOVERY_KEY
                        && entry.author().equals(founder())
                        && !isCommitted()
                        && EventCodec.decode(entry) instanceof RecoveryKey named
                        && !named.key().equals(entry.authorKey())
                ? Optional.of(named.key())
                : Optional.empty();
    }

    private static Optional<Entry> designationIn(RecoveryBegun begun) {
        try {
            return Optional.of(Entry.decode(begun.designation(), LedgerLimits.MAX_ENTRY_BYTES));
        } catch (MalformedException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Whether the genesis commits to a recovery key. */
    public boolean isCommitted() {
        return salt.length > 0 && Arrays.equals(salt, 0, MARK.length, MARK, 0, MARK.length);
    }

    /** Null until the genesis is known. */
    public @Nullable NodeId founder() {
        return genesis == null ? null : genesis.author();
    }

    /** Whether the network has a recovery key. */
    public boolean exists() {
        return isCommitted() || designation != null;
    }

    /** The author of the recovery key's feed; null until that has begun. */
    public @Nullable NodeId signer() {
        return signer;
    }

    /** Whether this is the network's recovery key. */
    public boolean matches(PublicKey32 key) {
        return (genesis != null && isCommitted())
                ? Arrays.equals(salt, salt(genesis.authorKey(), key))
                : keyIn(designation).filter(key::equals).isPresent();
    }

    /** Whether the entry names another recovery key than the one that is known. */
    public boolean isRival(Entry entry) {
        return designation != null && keyIn(entry).filter(key -> !matches(key)).isPresent();
    }

    /** Whether the entry, whose own signature is valid, may begin the recovery key's feed. */
    public boolean mayBegin(Entry entry, RecoveryBegun begun, Crypto crypto) {
        return exists()
                ? matches(entry.authorKey())
                : designationIn(begun)
                        .filter(named -> named.hasValidSignature(crypto))
                        .flatMap(this::keyIn)
                        .filter(entry.authorKey()::equals)
                        .isPresent();
    }

    /** The first entry's event. It repeats the founder's entry, which a cut may keep from later members. */
    public RecoveryBegun beginning() {
        return new RecoveryBegun(designation == null ? new byte[0] : designation.wire());
    }
}
