package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Sends from one machine to an open and a closed UDP port of another, twenty times a second. The answers of the open
 * one show that the silence of the closed one means something.
 */
final class ClosedPortWatch {
    private static final String KNOCKER = """
            use IO::Socket::IP; use IO::Select; $| = 1; my ($address, @ports) = @ARGV;
            while (1) {
              my @sockets = grep { $_ } map { IO::Socket::IP->new(PeerHost => $address, PeerPort => $_, Type => SOCK_DGRAM) } @ports;
              $_->send("x") for @sockets;
              select undef, undef, undef, 0.05;
              # Each socket gets two seconds for its answer.
              push @waiting, @sockets; shift @waiting while @waiting > 80;
              for my $one (IO::Select->new(@waiting)->can_read(0)) { print $one->peerport, "\\n" if sysread($one, my $letter, 1); }
            }
            """;

    private final LivingNetwork network;
    private final int from;
    private final Path answers;
    private final Process process;

    /** The process ends with the lab at the latest. */
    ClosedPortWatch(LivingNetwork network, int from, int to, Path scratch) throws IOException {
        this.network = network;
        this.from = from;
        this.answers = Files.createTempFile(scratch, "answers", "");
        this.process = new ProcessBuilder(network.lab.inNode(
                        from,
                        List.of("perl", "-e", KNOCKER, network.identity(to).meshIp4(), "7001", "7002")))
                .redirectErrorStream(true)
                .redirectOutput(answers.toFile())
                .start();
    }

    private List<String> answers() {
        try {
            return Files.readAllLines(answers);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Fails unless port 7001 still answers, and port 7002 never has. */
    void finish() {
        try {
            int before = answers().size();
            network.await(from, "port 7001 answers", () -> answers().size() > before);
            assertThat(answers().stream().distinct())
                    .as("the ports that have answered")
                    .containsExactly("7001");
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
