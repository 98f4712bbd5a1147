package dev.weft.lab;

import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Opens TCP and UDP ports on nodes, for IPv4 and IPv6, and probes many of them at once. */
final class LabPorts {
    /** Replies to every client with one letter. */
    private static final String SERVER = """
            use IO::Socket::IP; use IO::Select; my $all = IO::Select->new;
            for my $port (@ARGV) {
              $all->add(IO::Socket::IP->new(LocalHost => "::", V6Only => 0, LocalPort => $port, Type => SOCK_STREAM, Listen => 9, ReuseAddr => 1));
              $all->add(IO::Socket::IP->new(LocalHost => "::", V6Only => 0, LocalPort => $port, Type => SOCK_DGRAM));
            }
            while (1) {
              for my $one ($all->can_read) {
                if ($one->socktype == SOCK_STREAM) { my $guest = $one->accept; print $guest "x" if $guest; }
                else { $one->recv(my $word, 9); $one->send("x"); }
              }
            }
            """;

    private static final String CLIENT = """
            use IO::Socket::IP; use IO::Select; $SIG{PIPE} = "IGNORE";
            for my $door (@ARGV) {
              next if fork // die "fork: $!";
              my ($protocol, $address, $port) = split " ", $door;
              my $socket = IO::Socket::IP->new(PeerHost => $address, PeerPort => $port, Timeout => 2,
                Type => $protocol eq "tcp" ? SOCK_STREAM : SOCK_DGRAM) or exit;
              $socket->send("x") if $protocol eq "udp";
              print "$door\n" if IO::Select->new($socket)->can_read(2) && sysread($socket, my $letter, 1);
              exit;
            }
            1 while wait > 0;
            """;

    private LabPorts() {}

    /** Lists the probe targets for a port: TCP and UDP for each address. */
    static List<String> targets(List<String> addresses, int port) {
        return addresses.stream()
                .flatMap(address -> Stream.of("tcp " + address + " " + port, "udp " + address + " " + port))
                .toList();
    }

    /**
     * Opens ports in a node.
     *
     * @param inside a prefix for the command; empty to run it directly in the node
     * @return the server process, which ends with the test
     */
    static Process open(Lab lab, int node, List<String> inside, int... ports) throws IOException {
        List<String> command = new ArrayList<>(inside);
        command.addAll(List.of("perl", "-e", SERVER));
        Arrays.stream(ports).forEach(port -> command.add(String.valueOf(port)));
        return new ProcessBuilder(lab.inNode(node, command)).start();
    }

    /** Returns the targets that this node can reach. */
    static Set<String> reachable(Lab lab, int node, List<String> targets) {
        List<String> command = new ArrayList<>(List.of("perl", "-e", CLIENT));
        command.addAll(targets);
        LabTool.Outcome outcome = lab.attempt(node, command);
        if (outcome.exitCode() != 0) {
            throw new AssertionError(outcome);
        }
        return outcome.output().lines().collect(Collectors.toSet());
    }
}
