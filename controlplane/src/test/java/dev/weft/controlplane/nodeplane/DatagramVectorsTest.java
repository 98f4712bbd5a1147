package dev.weft.controlplane.nodeplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.VectorFile;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.nodeplane.wire.Introduction;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.nodeplane.wire.PacketCodec;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.ChaCha20ParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

/**
 * What sealed packets look like: {@code docs/6-understand/vectors/datagrams.json} is what this version writes from
 * fixed keys, and reads.
 */
class DatagramVectorsTest {
    private static final VectorFile<Vectors> FILE = new VectorFile<>("datagrams.json", Vectors.class);
    private static final HexFormat HEX = HexFormat.of();
    private static final Crypto CRYPTO = new BouncyCastleCrypto();
    private static final NetworkId NETWORK = new NetworkId(0x0011223344556677L, 0x8899aabbccddeeffL);
    private static final End SENDER = new End(new NodeId(0x0123456789abcdefL, 0x1122334455667788L), 1);
    private static final End RECEIVER = new End(new NodeId(0xfedcba9876543210L, 0x8877665544332211L), 2);
    private static final int SESSION = 300;
    private static final String ABOUT =
            "Sealed packets, written by a test from fixed keys. What is random in truth (the salt, the"
                    + " ephemeral key) is of one number. The counter of the second one is 1.";

    /** The file. */
    private record Vectors(String about, String network, Key sender, Key receiver, List<Vector> datagrams) {}

    private record Key(String node, String controlPrivateKey, String controlKey) {}

    /** One datagram, and what is in it. */
    private record Vector(String name, String plaintext, String wire) {}

    private record End(NodeId node, PrivateKey32 key) {
        End(NodeId node, int value) {
            this(node, PrivateKey32.fromBytes(fill(PrivateKey32.BYTES, value)));
        }

        PublicKey32 publicKey() {
            return CRYPTO.agreementPublicKey(key);
        }

        SealedDatagrams sealed(RandomGenerator random) {
            return new SealedDatagrams(CRYPTO, NETWORK, node, key, random);
        }

        Key shown() {
            return new Key(
                    HEX.formatHex(node.toBytes()),
                    HEX.formatHex(key.toBytes()),
                    HEX.formatHex(publicKey().toBytes()));
        }
    }

    private static byte[] fill(int length, int value) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }

    private static Vectors vectors() {
        RandomGenerator sameAlways = () -> 0x0707070707070707L;
        SealedDatagrams sealed = SENDER.sealed(sameAlways);
        sealed.startSession(SESSION);
        List<Vector> all = new ArrayList<>();
        for (long probe : new long[] {7, 8}) {
            byte[] packet = PacketCodec.encode(Packet.of(new Ping(probe, -1), List.of()));
            all.add(vector("sealed", packet, sealed.seal(RECEIVER.node, RECEIVER.publicKey(), packet)));
        }
        byte[] introduction = new Introduction(new byte[] {1, 2, 3, 4}, 300).encode();
        all.add(vector(
                "introduction",
                introduction,
                sealed.sealIntroduction(RECEIVER.node, RECEIVER.publicKey(), introduction, sameAlways)));
        byte[] first = HEX.parseHex(all.get(0).wire());
        all.add(new Vector("masked", all.get(0).plaintext(), HEX.formatHex(sealed.mask(RECEIVER.publicKey(), first))));
        return new Vectors(ABOUT, HEX.formatHex(NETWORK.toBytes()), SENDER.shown(), RECEIVER.shown(), all);
    }

    private static Vector vector(String name, byte[] plaintext, Optional<byte[]> datagram) {
        return new Vector(name, HEX.formatHex(plaintext), HEX.formatHex(datagram.orElseThrow()));
    }

    @Test
    void datagramsMatchTheStoredVectors() throws IOException {
        Vectors written = vectors();
        assertThat(FILE.keptBeside(written)).isEqualTo(written);
    }

    @Test
    void storedVectorsAreDecrypted() throws IOException {
        assertThat(FILE.read().datagrams()).hasSize(4);
        for (Vector vector : FILE.read().datagrams()) {
            SealedDatagrams sealed = RECEIVER.sealed(RandomGenerator.getDefault());
            byte[] wire = sealed.unmask(HEX.parseHex(vector.wire()));
            SealedDatagrams.Opened opened = vector.name().equals("introduction")
                    ? sealed.openIntroduction(wire)
                    : sealed.open(
                            wire, node -> Optional.of(SENDER.publicKey()).filter(key -> node.equals(SENDER.node)));
            assertThat(opened.dropReason()).isNull();
            assertThat(opened.sender()).isEqualTo(SENDER.node);
            assertThat(HEX.formatHex(opened.plaintext())).isEqualTo(vector.plaintext());
        }
    }

    /** Uses only the JDK's own cryptography and the description in {@code docs/6-understand/wire-format.md}. */
    @Test
    void documentedFormatSufficesToDecryptTheVectors() throws IOException, GeneralSecurityException {
        Vectors kept = FILE.read();
        byte[] network = HEX.parseHex(kept.network());
        byte[] receiver = HEX.parseHex(kept.receiver().node());
        byte[] ownKey = HEX.parseHex(kept.receiver().controlPrivateKey());
        for (Vector vector : kept.datagrams()) {
            byte[] wire = HEX.parseHex(vector.wire());
            if (wire[0] > 8) {
                unmask(wire, HEX.parseHex(kept.receiver().controlKey()));
            }
            boolean isSealed = wire[1] == 1;
            int headerLength = isSealed ? 38 : 50;
            byte[] sender = Arrays.copyOfRange(wire, 2, 18);
            byte[] otherKey = isSealed ? HEX.parseHex(kept.sender().controlKey()) : Arrays.copyOfRange(wire, 18, 50);
            byte[] salt = isSealed ? Arrays.copyOfRange(wire, 22, 30) : fill(32, 0);
            byte[] nonce = new byte[12];
            System.arraycopy(wire, 30, nonce, 4, isSealed ? 8 : 0);
            byte[] info = isSealed
                    ? join(
                            ascii("weft-datagram-1"),
                            network,
                            sender,
                            receiver,
                            new byte[4],
                            Arrays.copyOfRange(wire, 18, 22))
                    : join(ascii("weft-introduction-1"), network, receiver);
            byte[] key = hmac(hmac(salt, agree(ownKey, otherKey)), join(info, new byte[] {1}));
            Cipher cipher = Cipher.getInstance("ChaCha20-Poly1305");
            cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, "ChaCha20"), new IvParameterSpec(nonce));
            cipher.updateAAD(wire, 0, headerLength);
            byte[] plaintext = cipher.doFinal(wire, headerLength, wire.length - headerLength);
            assertThat(HEX.formatHex(plaintext)).as(vector.name()).isEqualTo(vector.plaintext());
        }
    }

    private static void unmask(byte[] wire, byte[] receiverKey) throws GeneralSecurityException {
        int end = wire.length - 16;
        byte[] tag = Arrays.copyOfRange(wire, end, wire.length);
        byte[] key = hmac(hmac(tag, receiverKey), join(ascii("weft-mask-1"), new byte[] {1}));
        Cipher cipher = Cipher.getInstance("ChaCha20");
        cipher.init(
                Cipher.DECRYPT_MODE, new SecretKeySpec(key, "ChaCha20"), new ChaCha20ParameterSpec(new byte[12], 1));
        cipher.doFinal(wire, 1, end - 1, wire, 1);
        wire[0] = (byte) (wire[0] - 8);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] join(byte[]... parts) {
        ByteBuffer all = ByteBuffer.allocate(
                Arrays.stream(parts).mapToInt(part -> part.length).sum());
        for (byte[] part : parts) {
            all.put(part);
        }
        return all.array();
    }

    private static byte[] hmac(byte[] key, byte[] text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text);
    }

    private static byte[] agree(byte[] privateKey, byte[] publicKey) throws GeneralSecurityException {
        byte[] bigEndian = new byte[publicKey.length];
        for (int i = 0; i < bigEndian.length; i++) {
            bigEndian[i] = publicKey[bigEndian.length - 1 - i];
        }
        bigEndian[0] &= 0x7f;
        KeyFactory keys = KeyFactory.getInstance("X25519");
        KeyAgreement agreement = KeyAgreement.getInstance("X25519");
        agreement.init(keys.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, privateKey)));
        agreement.doPhase(
                keys.generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, new BigInteger(1, bigEndian))),
                true);
        return agreement.generateSecret();
    }
}
