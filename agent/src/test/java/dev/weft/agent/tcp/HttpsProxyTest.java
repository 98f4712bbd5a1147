package dev.weft.agent.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.invite.TcpUrl;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpsProxyTest {
    private static final TcpUrl URL = TcpUrl.parse("mesh.example.org");

    @ParameterizedTest
    @CsvSource({
        "proxy:3128, proxy, 3128, ''",
        "HTTP://proxy.test/, proxy.test, 80, ''",
        "http://ann:p%40ss@[2001:db8::1]:8080, [2001:db8::1], 8080, YW5uOnBAc3M=",
        "http://ann:p@ss@proxy:1, proxy, 1, YW5uOnBAc3M="
    })
    void usualProxySpellingsAreParsed(String text, String host, int port, String credentials) throws IOException {
        assertThat(HttpsProxy.of(Map.of("https_proxy", text), URL)).contains(new HttpsProxy(host, port, credentials));
    }

    @ParameterizedTest
    @ValueSource(strings = {"socks5://ann:secret@proxy", "http://ann:secret%@proxy", "http://ann:secret@proxy:99999"})
    void invalidProxyUrlIsNotQuoted(String text) {
        assertThatThrownBy(() -> HttpsProxy.of(Map.of("HTTPS_PROXY", text), URL))
                .hasMessage("HTTPS_PROXY is not of the form http://[USER:PASSWORD@]HOST[:PORT]")
                .hasNoCause();
    }

    @ParameterizedTest
    @CsvSource({"*, true", "'localhost, .Example.org', true", "mesh.example.org, true", "ample.org, false", "'', false"
    })
    void hostsAndDomainsAreExempted(String list, boolean isExempt) throws IOException {
        assertThat(HttpsProxy.of(Map.of("HTTPS_PROXY", "proxy", "NO_PROXY", list), URL)
                        .isEmpty())
                .isEqualTo(isExempt);
    }

    @ParameterizedTest
    @CsvSource({
        "'localhost,10.0.0.0/8', 10.1.2.3, true",
        "2001:db8::/32, [2001:db8::7], true",
        "2001:db8:0::7, [2001:db8::7], true",
        "10.0.0.0/16, 10.1.2.3, false",
        "10.0.0.0/33, 10.0.0.0, false",
        "::/0, 10.1.2.3, false",
        "0.0.0.0/0, mesh.example.org, false"
    })
    void rangesExemptTheirAddresses(String list, String host, boolean isExempt) throws IOException {
        assertThat(HttpsProxy.of(Map.of("HTTPS_PROXY", "proxy", "NO_PROXY", list), TcpUrl.parse(host))
                        .isEmpty())
                .isEqualTo(isExempt);
    }

    @Test
    void connectRequestsATunnelAndLeavesLaterBytesUnread() throws IOException {
        HttpsProxy proxy = new HttpsProxy("proxy", 80, "YTpi");
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        InputStream granted = answer("HTTP/1.0 200 Connection established\r\n\r\nx");
        proxy.connect(URL, granted, request);

        assertThat(granted.read()).isEqualTo('x');
        assertThat(request.toString(StandardCharsets.US_ASCII))
                .startsWith("CONNECT mesh.example.org:443 HTTP/1.1\r\n")
                .contains("\r\nHost: mesh.example.org:443\r\n", "\r\nProxy-Authorization: Basic YTpi\r\n")
                .endsWith("\r\n\r\n");
        assertThatThrownBy(() -> proxy.connect(URL, answer("HTTP/1.1 403 No\r\n\r\n"), request))
                .hasMessageContaining("status 403");
    }

    private static InputStream answer(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII));
    }
}
