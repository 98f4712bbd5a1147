package dev.weft.agent.dht;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.encoding.MalformedException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KrpcTest {
    @Test
    void aPingIsReadOnlyAndAcceptsOnlyItsOwnReply() {
        DhtPing ping = new DhtPing(() -> 0);
        assertThat(Bencode.text(ping.query()).replace('\0', '.'))
                .isEqualTo("d1:ad2:id20:....................e1:q4:ping2:roi1e1:t4:....1:y1:qe");
        assertThat(ping.outerEndpoint(DhtInput.reply(Map.of()))).contains(Endpoint.parse("198.18.0.9:51820"));
        assertThat(ping.outerEndpoint(ping.query())).isEmpty();
        assertThat(new DhtPing(new Random(1)).outerEndpoint(DhtInput.reply(Map.of())))
                .isEmpty();
    }

    @Test
    void malformedBencodeIsRefused() {
        for (String text : List.of(
                "",
                "ie",
                "i1",
                "i1ee",
                "-1:",
                "2:a",
                "4294967297:a",
                "i99999999999999999999e",
                "d1:ai1e1:ai2ee",
                "di1ei1ee",
                "l".repeat(10) + "e".repeat(10))) {
            assertThatThrownBy(() -> Bencode.decode(Bencode.bytes(text)), text).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void oversizedFieldsAreCutOrLeftOut() {
        Krpc.Reply reply = Krpc.reply(
                        DhtInput.reply(Map.of("nodes", "x".repeat(1_500), "token", new byte[Krpc.MAX_TOKEN_BYTES + 1])))
                .orElseThrow();
        assertThat(reply.nodes()).hasSize(Krpc.MAX_NODES);
        assertThat(reply.token()).isNull();
    }

    /** The first test vector of BEP 42. */
    @Test
    void anIdIsBoundToItsAddress() {
        DhtId id = DhtId.fromBytes(HexFormat.of().parseHex("5fbfbff10c5d6a4ec8a88e4c6ab4c28b95eee401"));
        assertThat(id.isBoundTo(Endpoint.parseAddress("124.31.75.21"))).isTrue();
        assertThat(id.isBoundTo(Endpoint.parseAddress("124.31.75.22"))).isFalse();
    }
}
