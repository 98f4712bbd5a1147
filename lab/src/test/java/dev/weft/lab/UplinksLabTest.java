package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.network.Uplink;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.Launcher;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each kind of {@code weft lab nat} treats datagrams as its name says. No agent runs. */
@WithLab(nodes = 2, start = TestLab.Start.HOSTS)
class UplinksLabTest {
    private static final int OUTSIDE = 1;
    private static final int INSIDE = 2;

    /** Once its input ends, prints where each datagram to the given ports came from. */
    private static final String LISTENER = """
            use IO::Socket::IP; use IO::Select; $| = 1;
            my $all = IO::Select->new(map { IO::Socket::IP->new(LocalHost => "::", V6Only => 0, LocalPort => $_, Proto => "udp") } @ARGV);
            print "\\n";
            <STDIN>;
            while (my @ready = $all->can_read(0.1)) {
                for (@ready) { $_->recv(my $text, 9); print $_->peerhost =~ s/::ffff://r, " ", $_->peerport, "\\n" }
            }
            """;

    private static final String SENDER = """
            use IO::Socket::IP; my $host = shift;
            for (@ARGV) { my $to = IO::Socket::IP->new(LocalPort => 51820, PeerHost => $host, PeerPort => $_, Proto => "udp"); $to and $to->send("x") }
            """;

    @FromLab
    private static Lab lab;

    @Test
    void eachKindTranslatesAndFiltersAsItsNameSays() throws IOException {
        String kept = "198.18.0.2 51820";
        lab.connect(OUTSIDE, Uplink.DUAL_STACK);
        LabTool.Outcome command = weft("nat", "Symmetric", "node2");
        assertThat(command.output()).as(command.errors()).contains("node2 is behind a NAT");
        assertThat(weft("nat", "hard", "2").errors()).contains("no kind 'hard'", "one-to-one");
        assertThat(outward("198.18.0.1")).hasSize(3).allMatch(source -> source.startsWith("198.18.0.2 "));
        assertThat(outward("198.18.0.1").stream().distinct()).hasSizeGreaterThan(1);
        assertThat(inward()).isEmpty();

        for (Uplink uplink :
                List.of(Uplink.EASY, Uplink.DOUBLE, Uplink.PORT_FORWARD, Uplink.ONE_TO_ONE, Uplink.PUBLIC)) {
            lab.connect(INSIDE, uplink);
            assertThat(outward("198.18.0.1")).as(uplink.word()).containsExactly(kept, kept, kept);
            int open = switch (uplink) {
                case EASY, DOUBLE -> 0;
                case PORT_FORWARD -> 2;
                default -> 3;
            };
            assertThat(inward()).as(uplink.word()).hasSize(open);
        }

        lab.connect(INSIDE, Uplink.NO_UDP);
        assertThat(outward("198.18.0.1")).isEmpty();
        assertThat(reaches("198.18.0.1")).isTrue();

        lab.connect(INSIDE, Uplink.IPV6_ONLY);
        assertThat(reaches("198.18.0.1")).isFalse();
        assertThat(reaches(lab.node(OUTSIDE).ipv6Address())).isTrue();
    }

    private LabTool.Outcome weft(String... arguments) {
        List<String> command = new ArrayList<>(List.of(Launcher.find().program().toString(), "lab"));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--name", lab.folder().name()));
        return LabTool.attempt(command, "");
    }

    private boolean reaches(String address) {
        return lab.attempt(INSIDE, List.of("ping", "-n", "-c1", "-w10", address))
                        .exitCode()
                == 0;
    }

    private List<String> outward(String address) throws IOException {
        return arrivals(INSIDE, OUTSIDE, address, List.of("7001", "7002", "7003"));
    }

    private List<String> inward() throws IOException {
        return arrivals(OUTSIDE, INSIDE, lab.node(INSIDE).address(), List.of("51820", "51821", "7000"));
    }

    /** Sends one datagram to each port, and returns the sources of those that arrive. */
    private List<String> arrivals(int from, int to, String address, List<String> ports) throws IOException {
        List<String> listen = new ArrayList<>(List.of("perl", "-e", LISTENER));
        listen.addAll(ports);
        List<String> send = new ArrayList<>(List.of("perl", "-e", SENDER, address));
        send.addAll(ports);
        Process listener = new ProcessBuilder(lab.inNode(to, listen)).start();
        try (BufferedReader lines = listener.inputReader()) {
            assertThat(lines.readLine()).as("it listens").isEmpty();
            assertThat(lab.attempt(from, send).exitCode()).isZero();
            // The ping takes the same path, so the datagrams have arrived or been dropped when it returns.
            assertThat(reaches("198.18.0.1")).isTrue();
            listener.getOutputStream().close();
            return lines.lines().toList();
        } finally {
            listener.destroyForcibly();
        }
    }
}
