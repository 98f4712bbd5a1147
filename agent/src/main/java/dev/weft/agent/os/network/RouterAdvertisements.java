package dev.weft.agent.os.network;

import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the interfaces whose IPv6 depends on the kernel accepting router advertisements. With {@code accept_ra=1}, it
 * stops doing so as soon as the machine forwards IPv6, and drops the default route. NetworkManager and systemd-networkd
 * set 0 and handle the advertisements themselves.
 *
 * @param proc where procfs is mounted
 */
public record RouterAdvertisements(Path proc) {
    /** The columns of {@code if_inet6}: address, index, prefix length, scope, flags, name. */
    private static final int SCOPE = 3;

    private static final int FLAGS = 4;
    private static final int NAME = 5;
    private static final int PERMANENT = 0x80;

    public static RouterAdvertisements local() {
        return new RouterAdvertisements(Surroundings.current().file(Path.of("/proc")));
    }

    /**
     * The interfaces that need {@code accept_ra=2} on a machine that forwards.
     *
     * @param uplinks interfaces that count even without an address from an advertisement
     */
    public List<String> endedByForwarding(Collection<String> uplinks) {
        Stream<String> addressed = lines("net/if_inet6")
                .map(line -> line.strip().split(" +"))
                .filter(columns -> columns.length > NAME
                        && Integer.parseInt(columns[SCOPE], 16) == 0
                        && (Integer.parseInt(columns[FLAGS], 16) & PERMANENT) == 0)
                .map(columns -> columns[NAME]);
        return Stream.concat(addressed, uplinks.stream())
                .distinct()
                .filter(name -> lines("sys/" + setting(name)).anyMatch("1"::equals))
                .sorted()
                .toList();
    }

    /** The setting's name for sysctl, with slashes, since an interface's name may contain dots. */
    public static String setting(String interfaceName) {
        return "net/ipv6/conf/" + interfaceName + "/accept_ra";
    }

    private Stream<String> lines(String file) {
        try {
            return Files.readAllLines(proc.resolve(file)).stream();
        } catch (IOException e) {
            // A kernel without IPv6, or an interface that has just gone.
            return Stream.empty();
        }
    }
}
