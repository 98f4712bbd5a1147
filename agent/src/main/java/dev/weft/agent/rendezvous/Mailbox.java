package dev.weft.agent.rendezvous;

import dev.weft.agent.dht.DhtItem;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The two places in the DHT at which two machines leave records for each other. Their keys follow from a secret that
 * only these two have, so a revocation changes none, and from the day, so that strangers get no lasting identifier.
 */
final class Mailbox {
    static final long DAY_SECONDS = 86_400;

    /** How far two clocks may differ. For this long around the change of day, both days are read. */
    static final long MAX_SKEW_SECONDS = 3_600;

    private final Crypto crypto;
    private final NetworkId network;
    private final byte[] secret;
    private final int ownSide;
    /** Each mailbox has its own midnight, so that a machine's keys do not all change together. */
    private final long offsetSeconds;

    private Mailbox(Crypto crypto, NetworkId network, byte[] secret, boolean isFirst) {
        this.crypto = crypto;
        this.network = network;
        this.secret = secret;
        this.ownSide = isFirst ? 0 : 1;
        this.offsetSeconds = Math.floorMod(
                ByteBuffer.wrap(derive(crypto, network, secret, "offset")).getLong(), DAY_SECONDS);
    }

    /** That of two members, from their control keys; empty if the other's key is unusable. */
    static Optional<Mailbox> ofPair(Crypto crypto, NetworkId network, PrivateKey32 own, PublicKey32 other) {
        boolean isFirst = Arrays.compareUnsigned(crypto.agreementPublicKey(own).toBytes(), other.toBytes()) < 0;
        return Optional.ofNullable(crypto.agree(own, other))
                .map(shared -> new Mailbox(crypto, network, shared, isFirst));
    }

    /** That of an inviter and all who hold its token. */
    static Mailbox ofInvite(Crypto crypto, NetworkId network, PrivateKey32 secret, boolean isInviter) {
        return new Mailbox(crypto, network, secret.toBytes(), isInviter);
    }

    /** The inviter can derive it again after a restart. The invite's public key would not do: every member knows it. */
    static PrivateKey32 secretOf(Crypto crypto, PrivateKey32 controlKey, Invite invite) {
        String purpose = "invite " + HexFormat.of().formatHex(invite.inviteKey().toBytes());
        return PrivateKey32.fromBytes(derive(crypto, invite.network(), controlKey.toBytes(), purpose));
    }

    long day(long epochSeconds) {
        return Math.floorDiv(epochSeconds + offsetSeconds, DAY_SECONDS);
    }

    /** The one or two days under which the other side may be writing now. */
    List<Long> daysToRead(long epochSeconds) {
        return Stream.of(day(epochSeconds - MAX_SKEW_SECONDS), day(epochSeconds + MAX_SKEW_SECONDS))
                .distinct()
                .toList();
    }

    /** The key under which the other side's record is found. */
    PublicKey32 incomingKey(long day) {
        return crypto.signingPublicKey(PrivateKey32.fromBytes(key("sign", 1 - ownSide, day)));
    }

    DhtItem seal(EndpointRecord record, long day, long sequence, RandomGenerator random) {
        byte[] nonce = new byte[Crypto.NONCE_BYTES];
        random.nextBytes(nonce);
        byte[] sealed = crypto.seal(key("seal", ownSide, day), nonce, new byte[0], record.toBytes());
        byte[] value = ByteBuffer.allocate(nonce.length + sealed.length)
                .put(nonce)
                .put(sealed)
                .array();
        return DhtItem.sign(crypto, PrivateKey32.fromBytes(key("sign", ownSide, day)), sequence, value);
    }

    /** Empty for anything but a record that the other side has sealed on that day. */
    Optional<EndpointRecord> open(byte[] value, long day) {
        if (value.length < Crypto.NONCE_BYTES + Crypto.TAG_BYTES) {
            return Optional.empty();
        }
        byte[] plain = crypto.open(
                key("seal", 1 - ownSide, day),
                Arrays.copyOf(value, Crypto.NONCE_BYTES),
                new byte[0],
                Arrays.copyOfRange(value, Crypto.NONCE_BYTES, value.length));
        try {
            return plain == null ? Optional.empty() : Optional.of(EndpointRecord.fromBytes(plain));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    private byte[] key(String use, int side, long day) {
        return derive(crypto, network, secret, use + " " + side + " " + day);
    }

    private static byte[] derive(Crypto crypto, NetworkId network, byte[] secret, String purpose) {
        return crypto.deriveKey(
                secret, network.toBytes(), ("weft-rendezvous-1 " + purpose).getBytes(StandardCharsets.US_ASCII));
    }
}
