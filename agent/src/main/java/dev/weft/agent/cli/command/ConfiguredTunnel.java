package dev.weft.agent.cli.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A WireGuard tunnel of wg-quick, NetworkManager or systemd-networkd. While it is stopped, only its file tells which
 * name and port it will want.
 *
 * @param port 0 if it takes any
 */
record ConfiguredTunnel(Path file, String name, int port) {
    private static final String WG_QUICK = ".conf";

    /** The tunnels below a machine's {@code /etc}, as far as this user may read them. */
    static List<ConfiguredTunnel> below(Path etc) {
        return Stream.of(
                        files(etc.resolve("wireguard"), WG_QUICK),
                        files(etc.resolve("NetworkManager/system-connections"), ".nmconnection"),
                        files(etc.resolve("systemd/network"), ".netdev"))
                .flatMap(List::stream)
                .flatMap(file -> parse(file, read(file)).stream())
                .toList();
    }

    private static Optional<ConfiguredTunnel> parse(Path file, String text) {
        String fileName = String.valueOf(file.getFileName());
        Optional<String> name = fileName.endsWith(WG_QUICK)
                ? Optional.of(fileName.substring(0, fileName.length() - WG_QUICK.length()))
                : value(text, "type|kind", "wireguard").flatMap(any -> value(text, "interface-name|name", "\\S+"));
        int port =
                value(text, "listen-?port", "[0-9]{1,5}").map(Integer::parseInt).orElse(0);
        return name.map(found -> new ConfiguredTunnel(file, found, port));
    }

    private static Optional<String> value(String text, String keyPattern, String valuePattern) {
        return Pattern.compile("(?im)^\\h*(?:" + keyPattern + ")\\h*=\\h*(" + valuePattern + ")")
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .findFirst();
    }

    private static List<Path> files(Path folder, String suffix) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix) && Files.isRegularFile(file))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static String read(Path file) {
        try {
            // Accepts comments in any encoding.
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
