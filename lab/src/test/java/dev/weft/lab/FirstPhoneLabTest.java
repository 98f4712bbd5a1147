package dev.weft.lab;

import static dev.weft.lab.Family.CLOUD;
import static dev.weft.lab.Family.HOME;
import static dev.weft.lab.Family.PHONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The first phone of a {@link Family}, with nothing but the defaults. */
@Tag("lab")
@Timeout(300)
class FirstPhoneLabTest {
    @AutoClose
    private static Family family;

    @BeforeAll
    static void build(@TempDir Path scratch) throws IOException {
        family = new Family("phone", scratch);
    }

    private static String awaitSaid(String text) {
        List<String> read = List.of("cat", "/run/said");
        family.network.await(
                HOME,
                "the command says '" + text + "'",
                () -> family.network.lab.attempt(HOME, read).output().contains(text));
        return family.sites.sh(HOME, "cat /run/said");
    }

    @Test
    void personIsOfferedTheGatewayThatWorksAndSeesThePhoneConnect() throws IOException {
        Lab lab = family.network.lab;
        ProcessBuilder terminal = new ProcessBuilder(lab.inNode(
                        HOME, List.of("script", "-qfec", "weft guest add first --output /run/first.conf", "/run/said")))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        terminal.environment().putAll(lab.environment());
        OutputStream keys = terminal.start().getOutputStream();
        keys.write("y\n".getBytes(StandardCharsets.UTF_8));
        keys.flush();

        String said = awaitSaid("Added first.weft");
        String configuration = family.sites.sh(HOME, "cat /run/first.conf");
        assertThat(configuration.lines().filter(line -> line.startsWith("Endpoint")))
                .containsExactly("Endpoint = 198.18.0.2:51826");
        assertThat(said).contains("home, is behind a router", "cloud has a public address", "through cloud? [y/N]");
        assertThat(awaitSaid("Enter skips")).doesNotContain("is connected");

        family.connect(PHONE, configuration);

        Figures.report(awaitSaid("first is connected."));
    }

    @Test
    void namesGiveIpv4WhetherOrNotTheGatewayForwardsIpv6() {
        family.connect(PHONE, family.addGuest("phone"));

        family.awaitPing(PHONE, "home.weft");
        family.awaitPing(HOME, "phone.weft");
        assertThat(family.sites.sh(PHONE, "ping -n -c1 cloud.weft"))
                .contains("bytes from " + family.network.identity(CLOUD).meshIp4());

        family.sites.sh(CLOUD, "echo 1 >/proc/sys/net/ipv6/conf/all/forwarding");
        family.awaitPing(PHONE, family.network.identity(HOME).meshIp6());
        assertThat(family.sites.sh(PHONE, "ping -n -c1 home.weft"))
                .contains("bytes from " + family.network.identity(HOME).meshIp4());
        assertThat(family.sites.sh(HOME, "ping -n -c1 phone.weft")).contains("bytes from 10.");
    }

    /** The kernel has not tracked this connection, and takes the server, which speaks first, for its initiator. */
    @Test
    void firstRulesCutAConnectionThatIsOlder() throws IOException {
        Sites sites = family.sites;
        family.connect(PHONE, family.addGuest("early"));
        family.awaitPing(PHONE, "home.weft");
        sites.start(HOME, "perl", "-MIO::Socket::INET", "-e", """
                my $c = IO::Socket::INET->new(Listen => 1, LocalPort => 7000)->accept;
                open STDOUT, '>', '/run/heard'; $| = 1; print scalar <$c>;
                select undef, undef, undef, 0.1 until -e '/run/denied';
                print $c "go on\\n"; print scalar <$c>;
                """);
        sites.start(PHONE, "perl", "-MIO::Socket::INET", "-e", """
                my $c; sleep 1 until $c = IO::Socket::INET->new('home.weft:7000');
                print $c "before\\n"; <$c>; print $c "after\\n"; sleep 60;
                """);
        family.network.await(HOME, "home hears the phone", () -> heard().contains("before"));

        family.network.weft(HOME, "rules", "apply", family.network.file("allow all to all", "deny early to home"));
        sites.refused(PHONE, "ping -c1 -W1 home.weft");
        sites.sh(HOME, "touch /run/denied; sleep 2");

        assertThat(heard()).isEqualTo("before\n");
    }

    private static String heard() {
        return family.sites.sh(HOME, "touch /run/heard; cat /run/heard");
    }
}
