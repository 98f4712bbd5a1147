package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.network.Link;
import dev.weft.agent.reconcile.desired.BootAddresses;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.testing.KernelText;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.IpPrefix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the agent takes over the addresses that the loopback interface has held since boot. */
class BootAddressesTest {
    private final FakeKernel kernel = FakeKernel.withTwoNetworks();
    private final Set<String> untouched = KernelText.of(kernel, kernel);
    private Set<IpPrefix> addresses = Set.of();

    @TempDir
    private Path folder;

    @BeforeEach
    void boot() throws IOException {
        new TestAgent(FakeKernel.withTwoNetworks().machine(), folder, Set.of()).run(1);
        String saved = Files.readString(folder.resolve(BootAddresses.FILE));
        addresses = BootAddresses.parse(saved);
        assertThat(addresses).hasSize(2);
        kernel.type("nft " + saved);
        addresses.forEach(address -> kernel.type("ip addr add " + address + " dev lo"));
        // The fake has no option noprefixroute.
        kernel.routesThrough("lo").forEach(route -> kernel.type("ip route del " + route.words()));
    }

    @ParameterizedTest
    @EnumSource(names = {"RESTRICTING", "EXIT_USER", "RENAMED"})
    void addressesAreNeverMissingOrUnguarded(Role role) {
        kernel.observer = change -> {
            assertThat(kernel.links().stream()
                            .filter(Link::up)
                            .flatMap(link -> link.addresses().stream())
                            .map(own -> IpPrefix.host(own.address())))
                    .as(change)
                    .containsAll(addresses);
            assertThat(held().isEmpty() || isGuarded()).as(change).isTrue();
        };

        assertThat(start(role).warnings()).isEmpty();
        assertThat(held()).isEmpty();
        assertThat(isGuarded()).isTrue();
    }

    @Test
    void theyStayUntilTheInterfaceComesUp() {
        kernel.takenPorts.add(51_820);
        TestAgent agent = start();
        assertThat(held()).hasSize(2);
        assertThat(isGuarded()).isTrue();

        kernel.takenPorts.clear();
        agent.run(1);
        assertThat(held()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eitherTheFileOrTheTableIdentifiesThem(boolean isFileLost) throws IOException {
        if (isFileLost) {
            Files.delete(folder.resolve(BootAddresses.FILE));
        } else {
            kernel.filterTables().forEach(name -> kernel.type("nft delete table inet " + name));
        }

        start();

        assertThat(held()).isEmpty();
    }

    @Test
    void downRemovesThemButPreparesTheNextBoot() {
        start(Role.DOWN);

        assertThat(held()).isEmpty();
        assertThat(KernelText.of(kernel, kernel)).isEqualTo(untouched);
        assertThat(folder.resolve(BootAddresses.FILE)).exists();
    }

    @ParameterizedTest
    @EnumSource(names = {"LEFT", "REVOKED"})
    void formerMemberKeepsNone(Snapshot.Standing standing) {
        TestAgent agent = new TestAgent(kernel.machine(), folder, Set.of());
        agent.snapshot = Plain.snapshot(2, Role.SELF, standing, agent.snapshot.view());
        agent.run(1);

        assertThat(held()).isEmpty();
        assertThat(isGuarded()).isFalse();
        assertThat(folder.resolve(BootAddresses.FILE)).doesNotExist();
    }

    private TestAgent start(Role... roles) {
        return new TestAgent(kernel.machine(), folder, Set.of(roles)).run(1);
    }

    private List<IpPrefix> held() {
        return kernel.link("lo").orElseThrow().link().addresses().stream()
                .filter(addresses::contains)
                .toList();
    }

    private boolean isGuarded() {
        return kernel.filterTables().stream().anyMatch(name -> name.endsWith(".addresses"));
    }
}
