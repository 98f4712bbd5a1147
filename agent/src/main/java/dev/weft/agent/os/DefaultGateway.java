package dev.weft.agent.os;

import dev.weft.controlplane.identity.AddressBytes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the next hop of the machine's own IPv4 default route. */
public final class DefaultGateway {
    private static final int DESTINATION = 1;
    private static final int NEXT_HOP = 2;
    private static final int METRIC = 6;
    private static final int MASK = 7;
    private static final String NONE = "00000000";

    /** The kernel lists routes by their addresses, so the default ones come first. */
    private static final int MAX_LINES = 256;

    private DefaultGateway() {}

    /** Reads as much of {@code /proc/net/route} as {@link #in} needs; nothing if it cannot be read. */
    public static String read(Path routes) {
        try (BufferedReader reader = Files.newBufferedReader(routes, StandardCharsets.ISO_8859_1)) {
            return reader.lines().limit(MAX_LINES).collect(Collectors.joining("\n"));
        } catch (IOException | UncheckedIOException e) {
            return "";
        }
    }

    /** @param routes the text of {@code /proc/net/route}, which shows the main table */
    public static Optional<InetAddress> in(String routes) {
        return routes.lines()
                .map(line -> line.split("\\s+", -1))
                .filter(fields -> fields.length > MASK && fields[DESTINATION].equals(NONE) && fields[MASK].equals(NONE))
                .min(Comparator.comparing(fields -> Integer.parseUnsignedInt(fields[METRIC]), Integer::compareUnsigned))
                .filter(fields -> !fields[NEXT_HOP].equals(NONE))
                .map(fields -> AddressBytes.toAddress(ByteBuffer.allocate(Integer.BYTES)
                        .order(ByteOrder.nativeOrder())
                        .putInt(Integer.parseUnsignedInt(fields[NEXT_HOP], 16))
                        .array()));
    }
}
