package dev.weft.controlplane.nodeplane.reach;

import static dev.weft.controlplane.Endpoint.parseAddress;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class Nat64Test {

    private final Nat64 wellKnown = new Nat64(IpPrefix.parse("64:ff9b::/96"), List.of(IpPrefix.parse("198.19.0.0/16")));

    @ParameterizedTest
    @CsvSource({
        "2001:db8::/32, 2001:db8:c000:aa::, 2001:db8:c633:6407::",
        "2001:db8:100::/40, 2001:db8:1c0:0:ab::, 2001:db8:1c6:3364:7::",
        "2001:db8:1::/48, 2001:db8:1:c000:0:aa00::, 2001:db8:1:c633:64:700::",
        "2001:db8:1:200::/56, 2001:db8:1:2c0:0:aa::, 2001:db8:1:2c6:33:6407::",
        "2001:db8:1:2::/64, 2001:db8:1:2:c0:0:aa00:0, 2001:db8:1:2:c6:3364:700:0",
        "64:ff9b::/96, 64:ff9b::c000:aa, 64:ff9b::c633:6407",
        "2001:db8:c000:aa::/96, 2001:db8:c000:aa::c000:aa, 2001:db8:c000:aa::c633:6407"
    })
    void everyLengthIsLearnedAndUsed(String prefix, String answer, String translated) {
        Endpoint member = Endpoint.parse("198.51.100.7:1");
        Nat64 nat64 = new Nat64(IpPrefix.parse(prefix), List.of());

        assertThat(Nat64.prefixesIn(List.of(parseAddress(answer)))).containsExactly(nat64.prefix());
        assertThat(nat64.outward(member.address())).isEqualTo(parseAddress(translated));
        assertThat(nat64.inward(parseAddress(translated))).isEqualTo(member.address());
        assertThat(Nat64.standsFor(new Endpoint(parseAddress(translated), 1), List.of(member)))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.0.170", "2001:db8::1", "ff02::c000:aa", "::"})
    void otherAnswersRevealNothing(String answer) {
        assertThat(Nat64.prefixesIn(List.of(parseAddress(answer)))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 64:ff9b::7f00:1", "10.0.0.1, 64:ff9b::a00:1", "198.19.0.1, 64:ff9b::c613:1"})
    void localAddressesAreTranslatedInNeitherDirection(String local, String embedded) {
        assertThat(wellKnown.outward(parseAddress(local))).isEqualTo(parseAddress(local));
        assertThat(wellKnown.inward(parseAddress(embedded))).isEqualTo(parseAddress(embedded));
    }

    @Test
    void publicIpv6ComesFirst() {
        assertThat(wellKnown.forWireGuard(endpoints("10.0.0.1:1", "198.51.100.7:1", "[2001:db8::1]:1")))
                .isEqualTo(endpoints("[2001:db8::1]:1", "[64:ff9b::c633:6407]:1", "10.0.0.1:1"));
    }

    private static List<Endpoint> endpoints(String... texts) {
        return Stream.of(texts).map(Endpoint::parse).toList();
    }
}
