package dev.weft.chat.core.frame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.chat.conversation.ChatIdentity;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Room;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Room frames: their encoding, their signatures, and who can read them. */
class RoomFrameTest {
    private static final Crypto CRYPTO = new BouncyCastleCrypto();
    private static final NetworkId NETWORK = new NetworkId(1, 2);
    private static final NodeId ROOM = new NodeId(3, 4);
    private static final MessageId.Direct ID = new MessageId.Direct(-5, 6);

    private final SplittableRandom random = new SplittableRandom(3);
    private final ChatIdentity alpha = identity();
    private final ChatIdentity beta = identity();
    private final ChatIdentity gamma = identity();

    private ChatIdentity identity() {
        return ChatIdentity.of(CRYPTO, PrivateKey32.random(random), PrivateKey32.random(random));
    }

    private static Stream<RoomFrame> frames() {
        return Stream.of(
                new RoomFrame.State(ROOM, List.of(ROOM, new NodeId(-1, 5)), 77, true),
                new RoomFrame.State(ROOM, List.of(), 0, false),
                new RoomFrame.Changes(List.of(new byte[] {1, 2})),
                new RoomFrame.Has(ROOM, List.of(ID)),
                new RoomFrame.Asked(List.of(ID, ID)),
                new RoomFrame.Holds(
                        ROOM, 9, Collections.nCopies(RoomFrameCodec.MAX_RUNS, new RoomFrame.Run(ROOM, 3, 7))),
                new RoomFrame.Offer(ROOM, List.of(ID)),
                new RoomFrame.Messages(List.of(new byte[] {3}, new byte[] {4})));
    }

    @ParameterizedTest
    @MethodSource("frames")
    void roomFrameRoundTripsAndAlteredFormsAreRejected(RoomFrame frame) throws MalformedException {
        byte[] bytes = RoomFrameCodec.encode(frame);
        RoomFrame read = RoomFrameCodec.decode(bytes).orElseThrow();
        assertThat(read).isInstanceOf(frame.getClass());
        assertThat(RoomFrameCodec.encode(read)).isEqualTo(bytes);
        byte[] more = java.util.Arrays.copyOf(bytes, bytes.length + 1);
        assertThatThrownBy(() -> RoomFrameCodec.decode(more)).isInstanceOf(MalformedException.class);
        byte[] other = bytes.clone();
        other[1] = (byte) 0x89;
        assertThatThrownBy(() -> RoomFrameCodec.decode(other)).isInstanceOf(MalformedException.class);
        other[0] = 99;
        assertThat(RoomFrameCodec.decode(other)).as("of a later version").isEmpty();
    }

    @Test
    void onlyTheIntendedPeerOpensASealedFrame() {
        byte[] plain = {1, 2, 3};
        byte[] sealed = pair(alpha, beta).seal(plain, random);
        assertThat(pair(beta, alpha).open(sealed)).contains(plain);
        assertThat(pair(gamma, alpha).open(sealed)).isEmpty();
        assertThat(pair(alpha, beta).open(sealed)).as("sent back to its sender").isEmpty();
        sealed[20] ^= 1;
        assertThat(pair(beta, alpha).open(sealed)).isEmpty();
        assertThat(pair(beta, alpha).open(new byte[3])).isEmpty();
    }

    private static PairSealing pair(ChatIdentity self, ChatIdentity peer) {
        return PairSealing.between(CRYPTO, self, peer.chatId(), peer.seal()).orElseThrow();
    }

    @Test
    void roomChangeWithAChosenIdOrForeignSignatureIsInvalid() throws MalformedException {
        RoomChange made =
                RoomChange.sign(CRYPTO, alpha, NETWORK, Room.Kind.MADE, ROOM, 5, 6, "ops", List.of(beta.chatId()));
        assertThat(made.room()).isNotEqualTo(ROOM);
        assertThat(RoomChange.decode(made.encode()).isGenuine(CRYPTO, NETWORK)).isTrue();
        assertThat(made.isGenuine(CRYPTO, new NetworkId(9, 9))).isFalse();
        RoomChange moved = new RoomChange(made.kind(), ROOM, made.key(), 5, 6, "ops", made.members(), made.signature());
        assertThat(moved.isGenuine(CRYPTO, NETWORK)).isFalse();
        RoomChange ofAnother =
                new RoomChange(Room.Kind.LEFT, made.room(), beta.key(), 7, 8, "", List.of(), made.signature());
        assertThat(ofAnother.isGenuine(CRYPTO, NETWORK)).isFalse();
    }

    @Test
    void roomMessageSignatureCoversItsExactText() throws MalformedException {
        RoomMessage message = new RoomMessage(ID, ROOM, alpha.key(), 2, 50, 40, 60, "héllo 🍲", RoomMessage.UNSIGNED)
                .signed(CRYPTO, alpha, NETWORK);
        assertThat(RoomMessage.decode(message.encode()).isGenuine(CRYPTO, NETWORK))
                .isTrue();
        assertThat(message.isGenuine(CRYPTO, new NetworkId(9, 9))).isFalse();
        RoomMessage altered = new RoomMessage(ID, ROOM, alpha.key(), 2, 50, 40, 60, "hello", message.signature());
        assertThat(altered.isGenuine(CRYPTO, NETWORK)).isFalse();
        byte[] withoutText = new RoomMessage(ID, ROOM, alpha.key(), 2, 50, 40, 60, "", RoomMessage.UNSIGNED)
                .signed(CRYPTO, alpha, NETWORK)
                .encode();
        assertThatThrownBy(() -> RoomMessage.decode(withoutText)).isInstanceOf(MalformedException.class);
    }
}
