package dev.weft.controlplane.identity;

import static org.bouncycastle.util.Arrays.concatenate;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * An admin's signed statement that any holder of the private half of {@code inviteKey} may join.
 *
 * @param network the network it is for
 * @param inviter the admin's Ed25519 key
 * @param inviteKey the invite's own Ed25519 key
 * @param admin whether nodes that join with it may invite others
 * @param expiresAtMillis the wall-clock time at which it expires
 * @param uses how many nodes may join with it
 * @param terms what else holds for those nodes. Agents before version 0.3 cannot read an invite that has any
 * @param signature by the inviter over all of the above
 */
public record Invite(
        NetworkId network,
        PublicKey32 inviter,
        PublicKey32 inviteKey,
        boolean admin,
        long expiresAtMillis,
        int uses,
        JoinTerms terms,
        byte[] signature) {
    public static final int MAX_USES = 10_000;

    private static final byte[] DOMAIN = "weft-invite-1\0".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ADMISSION_DOMAIN = "weft-admission-1\0".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] UNSIGNED = {};

    /** An invite without terms. */
    public Invite(
            NetworkId network,
            PublicKey32 inviter,
            PublicKey32 inviteKey,
            boolean admin,
            long expiresAtMillis,
            int uses,
            byte[] signature) {
        this(network, inviter, inviteKey, admin, expiresAtMillis, uses, JoinTerms.NONE, signature);
    }

    /** Creates and signs an invite without terms. */
    public static Invite sign(
            Crypto crypto,
            PrivateKey32 inviterKey,
            NetworkId network,
            PublicKey32 inviteKey,
            boolean admin,
            long expiresAtMillis,
            int uses) {
        PublicKey32 inviter = crypto.signingPublicKey(inviterKey);
        return new Invite(network, inviter, inviteKey, admin, expiresAtMillis, uses, UNSIGNED)
                .signedWith(JoinTerms.NONE, crypto, inviterKey);
    }

    /** The same invite with these terms, signed again. */
    public Invite signedWith(JoinTerms others, Crypto crypto, PrivateKey32 inviterKey) {
        Invite unsigned = new Invite(network, inviter, inviteKey, admin, expiresAtMillis, uses, others, UNSIGNED);
        byte[] signed = crypto.sign(inviterKey, unsigned.signedBytes());
        return new Invite(network, inviter, inviteKey, admin, expiresAtMillis, uses, others, signed);
    }

    public boolean hasValidSignature(Crypto crypto) {
        return crypto.verify(inviter, signedBytes(), signature);
    }

    /** The node whose key signed it. */
    public NodeId inviterId() {
        return NodeId.of(inviter);
    }

    /** The invite's display name: the first 4 bytes of its key, in hexadecimal. */
    public String name() {
        return nameOf(inviteKey);
    }

    /** The name of the invite with that key. */
    public static String nameOf(PublicKey32 inviteKey) {
        return HexFormat.of().formatHex(inviteKey.toBytes(), 0, 4);
    }

    /**
     * The bytes that a joining node signs with the invite's private key, binding the admission to exactly these keys.
     */
    public byte[] admissionBytes(PublicKey32 nodeKey, PublicKey32 controlKey, PublicKey32 wireguardKey) {
        return concatenate(new byte[][] {
            ADMISSION_DOMAIN,
            network.toBytes(),
            inviteKey.toBytes(),
            nodeKey.toBytes(),
            controlKey.toBytes(),
            wireguardKey.toBytes()
        });
    }

    /** Writes the fields as one array. */
    public void encode(CborWriter writer) {
        encodeSigned(writer.array(signedFields() + 1)).bytes(signature).end();
    }

    /** Reads what {@link #encode} wrote. */
    public static Invite decode(CborReader reader) throws MalformedException {
        boolean hasTerms = reader.array(7, 8) == 8;
        Invite invite = new Invite(
                NetworkId.fromBytes(reader.bytes(NetworkId.BYTES)),
                PublicKey32.fromBytes(reader.bytes(PublicKey32.BYTES)),
                PublicKey32.fromBytes(reader.bytes(PublicKey32.BYTES)),
                reader.bool(),
                reader.number(0, Long.MAX_VALUE >> 16),
                (int) reader.number(1, MAX_USES),
                hasTerms ? JoinTerms.decode(reader) : JoinTerms.NONE,
                reader.bytes(Crypto.SIGNATURE_BYTES));
        reader.end();
        return invite;
    }

    private int signedFields() {
        return terms.isNone() ? 6 : 7;
    }

    private CborWriter encodeSigned(CborWriter writer) {
        writer.bytes(network.toBytes())
                .bytes(inviter.toBytes())
                .bytes(inviteKey.toBytes())
                .bool(admin)
                .number(expiresAtMillis)
                .number(uses);
        if (!terms.isNone()) {
            terms.encode(writer);
        }
        return writer;
    }

    private byte[] signedBytes() {
        return concatenate(
                DOMAIN,
                CborWriter.write(
                        writer -> encodeSigned(writer.array(signedFields())).end()));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Invite invite
                && Arrays.equals(signature, invite.signature)
                && Arrays.equals(signedBytes(), invite.signedBytes());
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(signature);
    }

    @Override
    public String toString() {
        return "Invite[" + inviteKey + " uses=" + uses + "]";
    }
}
