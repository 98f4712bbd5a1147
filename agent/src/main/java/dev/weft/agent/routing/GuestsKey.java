package dev.weft.agent.routing;

import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.SealedKey;
import dev.weft.controlplane.routing.StrandedGuests;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The key of the interface for guests, which any backup of the machine must yield. It is the first of these that
 * exists:
 *
 * <ol>
 *   <li>the key that this machine has sealed in the ledger, which is newer than any backup;
 *   <li>the key in the file, which version 0.3 drew at random, and which is then sealed;
 *   <li>the key derived from the identity key, which needs no seal.
 * </ol>
 */
public final class GuestsKey {
    private static final byte[] DOMAIN = "weft-guests-key".getBytes(StandardCharsets.US_ASCII);

    private final Crypto crypto = new BouncyCastleCrypto();
    private final Path file;

    /** Writes a fact of this machine, and returns once it is stored. */
    public interface Writer {
        <T> void state(Topic<T> topic, String key, T value);
    }

    /** @param file beside the identity key */
    public GuestsKey(Path file) {
        this.file = file;
    }

    public Path file() {
        return file;
    }

    public static Optional<SealedKey> sealedIn(Snapshot snapshot) {
        return snapshot.view().facts().statedBy(snapshot.self(), SealedKey.TOPIC, Gateway.KEY);
    }

    /**
     * Puts the key into its file, and returns the public half.
     *
     * @throws KeyFileException if the file cannot be written or read; a damaged one is not replaced
     */
    public PublicKey32 install(Snapshot snapshot) {
        Optional<PrivateKey32> stored;
        try {
            stored = stored();
        } catch (KeyFileException e) {
            throw e.getCause() instanceof IllegalArgumentException ? damaged(snapshot, e) : e;
        }
        PrivateKey32 key = unsealed(snapshot).or(() -> stored).orElseGet(this::derived);
        if (!stored.equals(Optional.of(key))) {
            IdentityKeys.write(file, key);
        }
        return crypto.agreementPublicKey(key);
    }

    private KeyFileException damaged(Snapshot snapshot, KeyFileException cause) {
        String remedy = unsealed(snapshot).isPresent()
                ? "Delete it, and the agent takes the key from the ledger."
                : "Restore it from a backup, or delete it. The agent then derives the key from this machine's"
                        + " identity, which cuts the guests off only if version 0.3 had made the file.";
        return new KeyFileException(file + " is damaged: not one line with 32 bytes in base64. " + remedy, cause);
    }

    /**
     * Names the guests of a key that is lost. This must precede any change of the machine's {@link Gateway} fact, which
     * is the only trace of such a key.
     */
    public void stateStranded(Snapshot snapshot, long epochSeconds, Writer writer) {
        Optional<Gateway> lost =
                Gateway.of(snapshot.self(), snapshot.view()).filter(stated -> hasLostKeyOf(stated, snapshot));
        StrandedGuests.toState(snapshot.self(), lost, snapshot.view(), epochSeconds)
                .forEach((part, guests) -> writer.state(StrandedGuests.TOPIC, part, guests));
    }

    private boolean hasLostKeyOf(Gateway stated, Snapshot snapshot) {
        // The derived key may have stood in while the sealed one was on its way.
        return unsealed(snapshot)
                .map(key -> !names(stated, key) && !names(stated, derived()))
                .orElseGet(() -> !names(stated, readable().orElseGet(this::derived)));
    }

    /** Seals the key in the file, unless it can be derived or the ledger holds one. */
    public void seal(Snapshot snapshot, Writer writer) {
        readable()
                .filter(key -> unsealed(snapshot).isEmpty() && !key.equals(derived()))
                .ifPresent(key -> writer.state(SealedKey.TOPIC, Gateway.KEY, SealedKey.of(key, identity(), crypto)));
    }

    private boolean names(Gateway gateway, PrivateKey32 key) {
        return gateway.key().equals(crypto.agreementPublicKey(key));
    }

    private Optional<PrivateKey32> unsealed(Snapshot snapshot) {
        return sealedIn(snapshot).flatMap(fact -> fact.open(identity(), crypto));
    }

    private Optional<PrivateKey32> stored() {
        return Files.notExists(file) ? Optional.empty() : Optional.of(IdentityKeys.read(file));
    }

    private Optional<PrivateKey32> readable() {
        try {
            return stored();
        } catch (KeyFileException e) {
            // The reconciler reports it.
            return Optional.empty();
        }
    }

    private PrivateKey32 derived() {
        return PrivateKey32.fromBytes(crypto.deriveKey(identity().toBytes(), new byte[0], DOMAIN));
    }

    private PrivateKey32 identity() {
        return IdentityKeys.read(file.resolveSibling(IdentityKeys.SIGNING_FILE));
    }
}
