package dev.weft.agent.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebSocketTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private static ByteArrayInputStream hex(String text) {
        return new ByteArrayInputStream(HexFormat.of().parseHex(text.replace(" ", "")));
    }

    @Test
    void theKeyIsAcceptedAsInTheRfc() {
        assertThat(WebSocket.accept("dGhlIHNhbXBsZSBub25jZQ==")).isEqualTo("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
    }

    @Test
    void aMaskedFrameIsReadInPieces() throws IOException {
        WebSocket socket = WebSocket.ofServer(hex("82 85 37fa213d 7f9f4d5158"), out);

        assertThat(socket.read(3)).asString(StandardCharsets.US_ASCII).isEqualTo("Hel");
        assertThat(socket.read(2)).asString(StandardCharsets.US_ASCII).isEqualTo("lo");
    }

    @Test
    void aProxyMaySplitFramesAndPingInBetween() throws IOException {
        WebSocket socket = WebSocket.ofServer(
                hex("02 81 00000000 01  89 81 00000000 2a  00 80 00000000  80 ff 0000000000000001 00000000 02"), out);

        assertThat(socket.read(2)).containsExactly(1, 2);
        socket.write(new byte[] {3}, 1);
        assertThat(out.toByteArray()).isEqualTo(hex("8a 01 2a  82 01 03").readAllBytes());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"81 01 00", "c2 01 00", "82 81 00000000 00", "89 7e 0100", "09 00", "82 7f ffffffffffffffff"})
    void otherFramesAreRefused(String frame) {
        assertThatThrownBy(
                        () -> WebSocket.ofClient(hex(frame), out, new Random(1)).read(1))
                .isInstanceOf(ProtocolException.class);
    }
}
