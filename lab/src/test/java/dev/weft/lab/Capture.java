package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** Records every IP packet that a lab node sends on a cable. */
final class Capture implements AutoCloseable {
    /** A packet socket for all protocols; it keeps what leaves (4) through Ethernet (1). */
    private static final String SCRIPT = """
            alarm 900; $| = 1;
            socket(my $all, 17, 2, unpack("S", pack("n", 3))) or die $!;
            print STDERR "\\n";
            while (my $from = recv($all, my $packet, 65536, 0)) {
                my (undef, $protocol, undef, $hardware, $direction) = unpack("S n i S C", $from);
                next unless $hardware == 1 && $direction == 4 && ($protocol == 0x0800 || $protocol == 0x86dd);
                print unpack("H*", $packet), "\\n";
            }
            """;

    private final Path file;
    private final Process process;

    /** @param text the whole packet, with one character for each byte */
    record Packet(InetAddress to, String text) {}

    Capture(Lab lab, int node) throws IOException {
        file = Files.createTempFile(lab.folder().path(), "capture", "");
        process = new ProcessBuilder(lab.inNode(node, List.of("perl", "-e", SCRIPT)))
                .redirectOutput(file.toFile())
                .start();
        assertThat(process.getErrorStream().read()).as("the capture runs").isEqualTo('\n');
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** All packets so far. */
    List<Packet> packets() throws IOException {
        assertThat(process.isAlive()).as("the capture still runs").isTrue();
        String lines = Files.readString(file);
        List<Packet> packets = new ArrayList<>();
        for (String line :
                lines.substring(0, lines.lastIndexOf('\n') + 1).lines().toList()) {
            byte[] bytes = HexFormat.of().parseHex(line);
            byte[] to = line.startsWith("4") ? Arrays.copyOfRange(bytes, 16, 20) : Arrays.copyOfRange(bytes, 24, 40);
            packets.add(new Packet(InetAddress.getByAddress(to), text(bytes)));
        }
        return packets;
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
