package dev.weft.agent.dns;

import dev.weft.agent.os.DefaultGateway;
import dev.weft.controlplane.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads what a machine's files say about names. They are read for every question, because they change whenever the
 * machine changes its network.
 *
 * @param root the root of the file system
 */
record ResolverFiles(Path root) {
    /** As many as the C library uses. */
    static final int MAX_SERVERS = 3;

    /** Where the programs that feed a local stub note the servers behind it. A folder has a file for each interface. */
    private static final List<String> SERVER_LISTS = List.of(
            "etc/resolv.conf",
            "run/systemd/resolve/resolv.conf",
            "run/NetworkManager/no-stub-resolv.conf",
            "run/dnsmasq/resolv.conf",
            "run/resolvconf/interface",
            "run/resolvconf/interfaces");

    private static final int MAX_FILES_IN_FOLDER = 16;
    private static final Logger LOG = LoggerFactory.getLogger(ResolverFiles.class);

    /** The servers that the C library would take from this file. */
    static List<InetAddress> serversIn(Path resolvConf) {
        List<InetAddress> servers = listedIn(resolvConf).limit(MAX_SERVERS).toList();
        return servers.isEmpty() ? List.of(InetAddress.getLoopbackAddress()) : servers;
    }

    /**
     * The servers of the machine's own network, also those behind a local stub, and last of all its router.
     *
     * @param isOutside whether an address lies beyond this machine and the mesh
     */
    List<InetAddress> uplinkServers(Predicate<InetAddress> isOutside) {
        Stream<InetAddress> listed = SERVER_LISTS.stream()
                .map(root::resolve)
                .flatMap(ResolverFiles::filesAt)
                .flatMap(ResolverFiles::listedIn)
                .filter(isOutside)
                .distinct()
                .limit(MAX_SERVERS);
        Optional<InetAddress> router = DefaultGateway.in(DefaultGateway.read(root.resolve("proc/net/route")));
        return Stream.concat(listed, router.filter(isOutside).stream())
                .distinct()
                .toList();
    }

    /** The addresses that the hosts file has for a name. It is streamed, since a list of blocked hosts can be long. */
    List<InetAddress> hostsEntries(String host) {
        Path hosts = root.resolve("etc/hosts");
        try (Stream<String> lines = Files.lines(hosts, StandardCharsets.ISO_8859_1)) {
            return lines.map(line -> line.split("#", 2)[0].strip().split("\\s+", -1))
                    .filter(words -> Stream.of(words).skip(1).anyMatch(host::equalsIgnoreCase))
                    .flatMap(words -> address(words[0]).stream())
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("cannot read {}: {}", hosts, e.getMessage());
            return List.of();
        }
    }

    /** Empty if the text is no literal address. */
    static Optional<InetAddress> address(String text) {
        try {
            // Home routers often announce themselves as fe80::1%eth0. In brackets, Java looks no name up.
            return Optional.of(
                    text.contains("%") ? InetAddress.getByName("[" + text + "]") : Endpoint.parseAddress(text));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Stream<InetAddress> listedIn(Path resolvConf) {
        return read(resolvConf)
                .lines()
                .map(line -> line.strip().split("[\\s#;]+", -1))
                .filter(words -> words.length > 1 && words[0].equals("nameserver"))
                .flatMap(words -> address(words[1]).stream());
    }

    private static Stream<Path> filesAt(Path place) {
        if (!Files.isDirectory(place)) {
            return Stream.of(place);
        }
        try (Stream<Path> files = Files.list(place)) {
            return files.limit(MAX_FILES_IN_FOLDER).toList().stream().sorted();
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("cannot list {}: {}", place, e.getMessage());
            return Stream.empty();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            LOG.debug("cannot read {}: {}", file, e.getMessage());
            return "";
        }
    }
}
