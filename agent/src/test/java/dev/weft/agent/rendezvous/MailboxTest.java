package dev.weft.agent.rendezvous;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.dht.DhtItem;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Who can find and read a record. */
class MailboxTest {
    private static final NetworkId NETWORK = NetworkId.of(new byte[] {1});
    private static final long DAY = 20_000;

    private final Crypto crypto = new BouncyCastleCrypto();
    private final Random random = new Random(1);
    private final PrivateKey32 writer = PrivateKey32.random(random);
    private final PrivateKey32 reader = PrivateKey32.random(random);
    private final PrivateKey32 third = PrivateKey32.random(random);
    private final EndpointRecord record =
            new EndpointRecord(new NodeId(1, 2), List.of(Endpoint.parse("192.0.2.1:7")), List.of());
    private final DhtItem item = between(writer, reader).seal(record, DAY, 1, random);

    private Mailbox between(PrivateKey32 own, PrivateKey32 other) {
        return Mailbox.ofPair(crypto, NETWORK, own, crypto.agreementPublicKey(other))
                .orElseThrow();
    }

    @Test
    void onlyThePartnerFindsAndReadsARecord() {
        assertThat(between(reader, writer).incomingKey(DAY)).isEqualTo(item.key());
        assertThat(between(reader, writer).open(item.value(), DAY)).contains(record);
        for (Mailbox other : List.of(between(third, writer), between(third, reader), between(writer, reader))) {
            assertThat(other.incomingKey(DAY)).isNotEqualTo(item.key());
            assertThat(other.open(item.value(), DAY)).isEmpty();
        }
    }

    @Test
    void keysChangeEveryDay() {
        assertThat(between(reader, writer).incomingKey(DAY + 1)).isNotEqualTo(item.key());
        assertThat(between(reader, writer).open(item.value(), DAY + 1)).isEmpty();
    }

    @Test
    void clocksMayDifferByAnHour() {
        Mailbox writing = between(writer, reader);
        Mailbox reading = between(reader, writer);
        for (long now = 0; now < Mailbox.DAY_SECONDS; now += 60) {
            assertThat(reading.daysToRead(now))
                    .contains(writing.day(now - 3_600), writing.day(now), writing.day(now + 3_600));
        }
    }

    @Test
    void alteredOrTruncatedRecordIsIgnored() {
        Mailbox reading = between(reader, writer);
        for (int at = 0; at < item.value().length; at++) {
            byte[] altered = item.value();
            altered[at] = (byte) ~altered[at];
            assertThat(reading.open(altered, DAY)).isEmpty();
            assertThat(reading.open(Arrays.copyOf(item.value(), at), DAY)).isEmpty();
        }
    }

    @Test
    void theLargestRecordHasTheSizeOfTheSmallest() {
        List<Endpoint> many = IntStream.range(1, 9)
                .mapToObj(i -> Endpoint.parse("[2001:db8::" + i + "]:65535"))
                .toList();
        EndpointRecord largest = new EndpointRecord(record.node(), many, many, many);
        byte[] value = between(writer, reader).seal(largest, DAY, 1, random).value();
        assertThat(value).hasSameSizeAs(item.value());
        assertThat(between(reader, writer).open(value, DAY)).contains(largest);
    }

    /** Agents of different versions must derive the same keys. */
    @Test
    void derivationIsPinned() {
        Mailbox newcomer = Mailbox.ofInvite(
                crypto, NetworkId.fromBytes(new byte[16]), PrivateKey32.fromBytes(new byte[32]), false);
        PrivateKey32 seed = PrivateKey32.fromBytes(
                HexFormat.of().parseHex("d5f94206df6066994ff370c5b5a786517cf0a58912e0f0cc35be69cdaf0ab111"));
        assertThat(newcomer.incomingKey(DAY)).isEqualTo(crypto.signingPublicKey(seed));
    }
}
