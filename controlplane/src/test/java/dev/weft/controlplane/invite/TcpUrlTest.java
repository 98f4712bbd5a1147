package dev.weft.controlplane.invite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.weft.controlplane.Service;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TcpUrlTest {
    @ParameterizedTest
    @CsvSource({
        "Mesh.Example.org, wss://mesh.example.org/",
        "HTTPS://mesh.test:443/Weft, wss://mesh.test/Weft",
        "wss://192.0.2.1:8443, wss://192.0.2.1:8443/",
        "[2001:DB8::1], wss://[2001:db8::1]/"
    })
    void typedUrlsAreNormalised(String typed, String announced) {
        TcpUrl url = TcpUrl.parse(typed);

        assertThat(url).hasToString(announced);
        assertThat(TcpUrl.in(List.of(url.service()))).contains(url);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "ws://a/",
                "wss://a:0/",
                "wss://a:65536/",
                "wss://u@a/",
                "wss://a/ b",
                "wss://a/\r\nX: y",
                "wss://::1/",
                "wss://1.2.3/"
            })
    void malformedUrlsAreRefused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> TcpUrl.parse(text));
        assertThat(TcpUrl.in(List.of(new Service(TcpUrl.SERVICE, 443, Map.of("url", text)))))
                .isEmpty();
    }
}
