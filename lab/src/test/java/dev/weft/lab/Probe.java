package dev.weft.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One exchange between two hosts of a lab: 60 kB there and back by TCP, a datagram of 1,000 bytes, or a DNS query.
 *
 * @param what the protocol, the address, the port and, for DNS, the name and optionally an address that the answer must
 *     hold
 */
record Probe(int from, String what) {
    private static final int ECHO_PORT = 7_100;

    /** Echoes on each of its addresses, and answers every DNS query with 203.0.113.9. */
    static final String SERVER = """
            use IO::Socket::IP; use IO::Select; $SIG{PIPE} = $SIG{CHLD} = "IGNORE";
            my ($echo, $dns, @addresses) = @ARGV; my $all = IO::Select->new;
            for my $address (@addresses) {
              $all->add(IO::Socket::IP->new(LocalHost => $address, LocalPort => $echo, Listen => 9, ReuseAddr => 1) or die $@);
              $all->add(IO::Socket::IP->new(LocalHost => $address, LocalPort => $_, Type => SOCK_DGRAM) or die $@) for grep $_, $echo, $dns;
            }
            while (1) {
              for my $socket ($all->can_read) {
                if ($socket->socktype == SOCK_STREAM) {
                  my $client = $socket->accept or next;
                  next if fork;
                  alarm 10; local $/; print $client scalar <$client>; exit;
                }
                $socket->recv(my $data, 2000);
                if ($socket->sockport == $dns) {
                  my ($question) = substr($data, 12) =~ /^([^\\0]*\\0....)/s;
                  my $answer = $question =~ /\\0\\0\\x01..$/s ? pack("nnnNnC4", 0xc00c, 1, 1, 0, 4, 203, 0, 113, 9) : "";
                  $data = substr($data, 0, 2) . pack("n5", 0x8180, 1, $answer ? 1 : 0, 0, 0) . $question . $answer;
                }
                $socket->send($data);
              }
            }
            """;

    /** Prints the probes that succeed. */
    private static final String CLIENT = """
            use IO::Socket::IP; $SIG{PIPE} = "IGNORE";
            for my $probe (@ARGV) {
              next if fork // die "fork: $!";
              alarm 3;
              my ($protocol, $address, $port, $name, $expected) = split " ", $probe;
              if ($protocol eq "lookup") { print "$probe\\n" if gethostbyname $address; exit }
              my $socket = IO::Socket::IP->new(PeerHost => $address, PeerPort => $port, Type => $protocol eq "tcp" ? SOCK_STREAM : SOCK_DGRAM) or exit;
              my $data = $protocol eq "dns" ? pack("n6", 7, 0x100, 1, 0, 0, 0) . pack("(C/a)*", split /\\./, $name) . pack("Cnn", 0, 1, 1)
                : "x" x ($protocol eq "tcp" ? 60_000 : 1_000);
              if ($expected) { substr($data, 10, 2) = pack("n", 1); $data .= pack("CnnNn", 0, 41, 1232, 0, 0) }
              my $answer;
              if ($protocol eq "tcp") { print $socket $data; $socket->shutdown(1); local $/; $answer = <$socket> }
              else { $socket->send($data); $socket->recv($answer, 2000) }
              exit if $expected && index($answer, pack("C4", split /\\./, $expected)) < 0;
              print "$probe\\n" if $protocol eq "dns" ? unpack("x6n", $answer . "\\0" x 8) > 0 : $answer eq $data;
              exit;
            }
            1 while wait > 0;
            """;

    /** The command that answers probes at these addresses. */
    static String[] server(boolean answersDns, List<String> addresses) {
        return Stream.concat(
                        Stream.of("perl", "-e", SERVER, Integer.toString(ECHO_PORT), answersDns ? "53" : "0"),
                        addresses.stream())
                .toArray(String[]::new);
    }

    /** TCP and UDP to each address. */
    static Stream<Probe> echoes(int from, List<String> addresses) {
        return addresses.stream()
                .flatMap(address -> Stream.of("tcp", "udp")
                        .map(protocol -> new Probe(from, protocol + " " + address + " " + ECHO_PORT)));
    }

    static Stream<Probe> queries(int from, List<String> servers, int port, String name) {
        return servers.stream().map(server -> new Probe(from, "dns " + server + " " + port + " " + name));
    }

    /** A name, looked up as any program does it. */
    static Stream<Probe> lookup(int from, String name) {
        return Stream.of(new Probe(from, "lookup " + name));
    }

    boolean isIpv6() {
        return what.contains(":");
    }

    /** Tries them all at once. */
    static List<Probe> failing(Lab lab, List<Probe> probes) {
        return failing(lab, probes, host -> List.of());
    }

    /** @param wrapper gives the command inside which a host sends its probes */
    static List<Probe> failing(Lab lab, List<Probe> probes, IntFunction<List<String>> wrapper) {
        return probes.stream().collect(Collectors.groupingBy(Probe::from)).entrySet().parallelStream()
                .flatMap(ofHost -> {
                    List<String> command = new ArrayList<>(wrapper.apply(ofHost.getKey()));
                    command.addAll(List.of("perl", "-e", CLIENT));
                    ofHost.getValue().forEach(probe -> command.add(probe.what()));
                    Set<String> passed = lab.attempt(ofHost.getKey(), command)
                            .output()
                            .lines()
                            .collect(Collectors.toSet());
                    return ofHost.getValue().stream().filter(probe -> !passed.contains(probe.what()));
                })
                .toList();
    }
}
