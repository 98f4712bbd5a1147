package dev.weft.controlplane.nodeplane.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.nodeplane.step.DropReason;
import dev.weft.controlplane.nodeplane.wire.Message.Ack;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ShortDatagramsTest {
    private static final long DIGEST = 0x123456789abcdef0L;
    private static final long OTHER_DIGEST = 77;
    private static final int LONG_PING_BYTES = 76;

    private final Crypto crypto = new BouncyCastleCrypto();
    private final Random random = new Random(1);
    private final NetworkId network = new NetworkId(1, 2);
    private final Side one = new Side(new NodeId(0x8000_0001_0000_0000L, 1));
    private final Side other = new Side(new NodeId(0x8000_0001_0000_0000L, 2));
    private final Map<NodeId, PublicKey32> keys = Map.of(one.id, one.publicKey, other.id, other.publicKey);

    /** One node and its present run. */
    private final class Side {
        final NodeId id;
        final PrivateKey32 key = PrivateKey32.random(random);
        final PublicKey32 publicKey = crypto.agreementPublicKey(key);
        SealedDatagrams sealed;

        Side(NodeId id) {
            this.id = id;
            this.sealed = start(1, true);
        }

        SealedDatagrams start(long session, boolean readsShort) {
            SealedDatagrams run = new SealedDatagrams(crypto, network, id, key, random);
            run.startSession(session);
            if (readsShort) {
                run.readsShort();
            }
            return run;
        }

        Optional<byte[]> ping(Side to, long probeId) {
            return sealed.shortForm().ping(to.id, to.publicKey, new Ping(probeId, DIGEST));
        }

        Optional<byte[]> answer(Side to, long probeId, long digest) {
            return sealed.shortForm().answer(to.id, to.publicKey, new Ping(probeId, DIGEST), digest);
        }

        SealedDatagrams.Opened open(byte[] datagram) {
            return sealed.shortForm().open(datagram, node -> Optional.ofNullable(keys.get(node)));
        }

        Message read(byte[] datagram) throws MalformedException {
            SealedDatagrams.Opened opened = open(datagram);
            assertThat(opened.dropReason()).isNull();
            return sealed.shortForm().read(datagram, opened.sender(), opened.plaintext());
        }

        void hearsLong(Side from) {
            byte[] datagram = from.sealed.seal(id, publicKey, new byte[] {1}).orElseThrow();
            assertThat(sealed.open(datagram, node -> Optional.ofNullable(keys.get(node)))
                            .dropReason())
                    .isNull();
        }
    }

    /** Both have answered a long ping of the other. */
    private void meet() {
        one.hearsLong(other);
        other.hearsLong(one);
        one.sealed.shortForm().answered(other.id);
        other.sealed.shortForm().answered(one.id);
    }

    @Test
    void pingsAndAnswersArriveWhole() throws MalformedException {
        meet();
        byte[] ping = one.ping(other, 0xfedcba98L).orElseThrow();
        assertThat(other.open(ping).sender())
                .as("two ids with the same beginning")
                .isEqualTo(one.id);
        byte[] next = one.ping(other, 5).orElseThrow();
        assertThat(other.read(next)).isEqualTo(new Ping(5, DIGEST));
        assertThat(next).hasSizeLessThan(LONG_PING_BYTES / 2 + 8);
        assertThat(one.read(other.answer(one, 5, DIGEST).orElseThrow())).isEqualTo(new Ack(5, DIGEST));
        assertThat(one.read(other.answer(one, 5, OTHER_DIGEST).orElseThrow())).isEqualTo(new Ack(5, OTHER_DIGEST));
    }

    @Test
    void peerGetsShortDatagramsOnlyAfterItHasAnswered() {
        one.hearsLong(other);
        assertThat(one.ping(other, 1)).isEmpty();
        one.sealed.shortForm().answered(other.id);
        assertThat(one.ping(other, 1)).isPresent();
        assertThat(one.ping(other, 1L << 32)).as("a number that does not fit").isEmpty();
    }

    @Test
    void agentWithoutSupportGetsNoShortDatagrams() {
        other.sealed = other.start(2, false);
        meet();
        assertThat(one.ping(other, 1)).isEmpty();
        assertThat(one.answer(other, 1, DIGEST)).isEmpty();
    }

    @Test
    void restartOfEitherSideFallsBackToLongDatagrams() {
        meet();
        other.sealed = other.start(2, true);
        one.hearsLong(other);
        assertThat(one.ping(other, 1)).as("it may not know this node any more").isEmpty();
        one.sealed.shortForm().answered(other.id);
        assertThat(one.ping(other, 1)).isPresent();
        one.sealed.startSession(9);
        assertThat(one.ping(other, 1)).as("it does not know this session").isEmpty();
    }

    @Test
    void replayedAlteredOrForgedDatagramsAreDropped() {
        meet();
        byte[] ping = one.ping(other, 1).orElseThrow();
        assertThat(other.open(ping).dropReason()).isNull();
        assertThat(other.open(ping).dropReason()).isEqualTo(DropReason.REPLAYED);
        byte[] changed = one.ping(other, 2).orElseThrow();
        changed[0] = ShortDatagrams.ACK;
        assertThat(other.open(changed).dropReason()).as("another type").isEqualTo(DropReason.NOT_OPENED);
        assertThat(other.open(new byte[] {ShortDatagrams.PING, 1}).dropReason()).isEqualTo(DropReason.TOO_SHORT);
        assertThat(other.open(new byte[ShortDatagrams.HEADER_BYTES + Crypto.TAG_BYTES])
                        .dropReason())
                .as("of nobody")
                .isEqualTo(DropReason.NOT_OPENED);
    }

    @Test
    void anAnswerToAnEarlierPingSaysNothingOfTheLedger() throws MalformedException {
        meet();
        assertThat(one.ping(other, 1)).isPresent();
        assertThat(one.ping(other, 2)).isPresent();
        assertThat(one.read(other.answer(one, 1, DIGEST).orElseThrow())).isEqualTo(new Ack(1, 0));
    }
}
