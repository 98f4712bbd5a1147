package dev.weft.controlplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.identity.NodeId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A rule takes its receiver and port as {@code weft explain} does. */
class PortAfterColonTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            allow phone to home:2283            | allow phone to home port 2283
            deny phone to home:22,80-90/tcp     | deny phone to home port 22,80-90/tcp
            allow all to tag:web:443            | allow all to tag:web port 443
            allow all to tag:443:80             | allow all to tag:443 port 80
            allow all to 192.168.1.5:53/udp     | allow all to 192.168.1.5 port 53/udp
            allow all to [fd00::5]:22           | allow all to fd00::5 port 22
            expect phone never reaches home:22  | expect phone never reaches home port 22
            """)
    void aColonStandsForTheKeyword(String typed, String spelt) {
        LineParser parser = new LineParser(word -> NodeId.NOBODY);

        assertThat(parser.parse(typed, 1)).isEqualTo(parser.parse(spelt, 1));
    }

    @ParameterizedTest
    @CsvSource({"tag:443", "service:80", "fd00::5", "fd00:1::22"})
    void aNumberInANameOrAnAddressIsNoPort(String receiver) {
        assertThat(new LineParser(word -> NodeId.NOBODY)
                        .parse("allow all to " + receiver, 1)
                        .rule()
                        .ports()
                        .isAll())
                .isTrue();
    }
}
