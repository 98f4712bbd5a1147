package dev.weft.agent.os.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.network.Ipv4Settings;
import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.LinkState;
import dev.weft.agent.os.network.NetworkChange;
import dev.weft.agent.os.network.NetworkState;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.TableRoute;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class FilterTableTest {
    private static final String TABLE = "table inet weft_wg0 { chain input { drop } }\n";

    private final Kernel kernel = new Kernel();
    private final FilterTable table = new FilterTable(kernel, kernel, "weft_wg0");

    /** nftables as far as the table sees it: a text, and a number that every change raises. */
    private static final class Kernel implements CommandRunner, NetworkState {
        @Override
        public List<dev.weft.agent.os.network.Rule> rules() {
            return List.of();
        }

        @Override
        public List<TableRoute> unreachableRoutes() {
            return List.of();
        }

        @Override
        public java.util.Set<String> filterTables() {
            return java.util.Set.of();
        }

        @Override
        public List<TableRoute> routesThrough(String name) {
            return List.of();
        }

        private String text = "";
        private int generation = 7;
        /** Changes of others that come right after one of ours. */
        private int intrusions;

        private boolean intrudesAtLook;
        private int writes;
        private String silenced = "";

        @Override
        public String run(List<String> command, String input) {
            if (command.contains("-f")) {
                writes++;
                if (!input.contains(TABLE)) {
                    silenced = input;
                    generation++;
                    return "";
                }
                text = input.substring(input.indexOf(TABLE));
                generation++;
                if (intrusions > 0) {
                    intrusions--;
                    text = "table inet weft_wg0 { chain input { } }\n";
                    generation++;
                }
                return "";
            }
            if (intrudesAtLook) {
                intrudesAtLook = false;
                text = "table inet weft_wg0 { }\n";
                generation++;
            }
            return text;
        }

        @Override
        public boolean has(String program) {
            return true;
        }

        @Override
        public OptionalInt filterGeneration() {
            return OptionalInt.of(generation);
        }

        @Override
        public List<Link> links() {
            return List.of();
        }

        @Override
        public List<Route> routes() {
            return List.of();
        }

        @Override
        public Optional<LinkState> link(String name) {
            return Optional.empty();
        }

        @Override
        public boolean createWireGuard(String name) {
            return false;
        }

        @Override
        public void setForwarding(String name, boolean on) {}

        @Override
        public void setSourceMark(String name, boolean on) {}

        @Override
        public Map<String, Ipv4Settings> ipv4Settings() {
            return Map.of();
        }

        @Override
        public void switchOff(int index) {}

        @Override
        public AutoCloseable watch(Consumer<NetworkChange> listener) {
            return () -> {};
        }
    }

    @Test
    void whatWasWrittenIsThereWithoutAnotherLook() {
        table.write(TABLE, "");

        assertThat(table.read()).isEqualTo(TABLE);
        assertThat(kernel.writes).isEqualTo(1);
    }

    /** The kernel may judge a packet by the old rules with maps that are empty already. */
    @Test
    void noConnectionIsResetWhileTheTableIsReplaced() {
        table.write(TABLE, "");
        assertThat(kernel.silenced).isEmpty();

        table.write(TABLE, "");
        assertThat(kernel.silenced)
                .endsWith("flush chain inet weft_wg0 refused\nadd rule inet weft_wg0 refused drop\n");
        assertThat(table.read()).isEqualTo(TABLE);
    }

    @Test
    void aChangeOfOthersRightAfterOursIsNotTakenForOurs() {
        kernel.intrusions = 1;
        table.write(TABLE, "");

        assertThat(kernel.text).isEqualTo(TABLE);
        assertThat(table.read()).isEqualTo(TABLE);
    }

    @Test
    void aChangeOfOthersWhileItIsLookedAtIsNotTakenForOurs() {
        table.write(TABLE, "");
        kernel.intrudesAtLook = true;

        assertThat(table.read()).isEqualTo(TABLE);
        assertThat(table.read()).isEqualTo(FilterTable.UNKNOWN);
    }

    @Test
    void whoeverChangesItAgainAndAgainIsLeftToTheNextLook() {
        kernel.intrusions = 100;
        table.write(TABLE, "");

        assertThat(table.read()).isEqualTo(FilterTable.UNKNOWN);
    }
}
