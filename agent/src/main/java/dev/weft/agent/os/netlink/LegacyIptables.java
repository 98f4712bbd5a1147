package dev.weft.agent.os.netlink;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Detects legacy iptables (not nftables). A kernel that has it loaded lists the tables in use. */
final class LegacyIptables {
    /** Per thread, because each network namespace has its own tables. */
    private static final Path FOLDER = Path.of("/proc/thread-self/net");

    private LegacyIptables() {}

    static boolean mayBeInUse() {
        for (String names : List.of("ip_tables_names", "ip6_tables_names")) {
            Path file = FOLDER.resolve(names);
            try {
                if (Files.exists(file) && !Files.readString(file).isBlank()) {
                    return true;
                }
            } catch (IOException e) {
                // This user may not read the file.
                return true;
            }
        }
        return false;
    }
}
