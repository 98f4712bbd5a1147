package dev.weft.lab;

import static dev.weft.lab.HostLab.NAS;
import static dev.weft.lab.HostLab.OWNER;
import static dev.weft.lab.HostLab.PHONE;
import static dev.weft.lab.HostLab.SUBJECT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.rules.AccessJson;
import dev.weft.agent.rules.RulesJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.routing.Offer;
import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A host runs the containers of docs/3-how-to/docker-host.md, and takes each role in turn. No role may cost the
 * containers anything, and under access rules {@code weft explain} has to agree with the packets.
 *
 * <p>{@code -Dlab.containers=all} runs every row, and {@code -Dlab.containers=podman:ufw,docker:rp_filter_1:exit} those
 * that are named, by engine, {@link HostProfile} and optionally roles.
 */
@Tag("lab")
@Timeout(900)
class ContainerMatrixLabTest {
    private static final String SHORT_FORM = "docker:rp_filter_1:router:exit_user";
    private static final List<String> ENGINES = List.of("docker", "recent_docker", "podman");

    /** Every engine runs on these. Docker also runs on all other kinds of host. */
    private static final List<HostProfile> PROFILES = List.of(HostProfile.RP_FILTER_1, HostProfile.UFW);

    private static final String LAN_ADDRESS = "192.168.1.1";
    private static final String RANGE = "172.30.0.0/24";

    /** In both, the LAN has the opposite of its router, which shows whose rules judge a published port. */
    private static final String CLOSING = "allow all to all port 22\nallow all to 192.168.1.0/24\n";

    private static final String OPENING = """
            allow all to node2 port 8080-8081
            allow node2 to node1 port 7100
            allow all to 192.168.1.0/24 port 22
            """;

    /** Such a firewall drops all of the containers' traffic, with or without Weft, until its admin adds this. */
    private static final String OPEN_NFTABLES = """
        nft insert rule inet filter forward ip saddr 172.30.0.0/24 accept
        nft insert rule inet filter forward ip daddr 172.30.0.0/24 accept
        nft insert rule inet filter input ip saddr 172.30.0.0/24 accept
        """;

    @TempDir
    private Path scratch;

    static Stream<String> rows() {
        String chosen = System.getProperty("lab.containers", SHORT_FORM);
        return chosen.equals("all")
                ? Stream.of(HostProfile.values())
                        .filter(profile -> profile != HostProfile.DOCKER)
                        .flatMap(profile -> (PROFILES.contains(profile) ? ENGINES : List.of("docker"))
                                .stream().map(engine -> engine + ":" + profile.word()))
                : Stream.of(chosen.split(",", -1));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void containersWorkInEveryRole(String row) throws IOException {
        List<String> words = List.of(row.toUpperCase(Locale.ROOT).split(":", -1));
        String name = words.get(0).toLowerCase(Locale.ROOT);
        HostProfile profile = HostProfile.valueOf(words.get(1));
        List<HostRole> roles = words.size() == 2
                ? List.of(HostRole.values())
                : words.stream().skip(2).map(HostRole::valueOf).sorted().toList();
        try (HostLab lab = new HostLab("containers", profile, scratch);
                ContainerEngine engine = new ContainerEngine(lab, name)) {
            String version = engine.start();
            Host host = new Host(lab, engine, profile);
            host.startContainers(name);
            host.routeContainers(name);
            for (HostRole role : roles) {
                Deadline time = Deadline.unlimited();
                host.take(role);
                Figures.report("%s, %s, %s (%d s)"
                        .formatted(version, profile.title, role.title, time.elapsedMillis() / 1_000));
            }
            host.cells.assertAll();
        }
    }

    /** The rules are an imitation, but the packets and the doctor are real. */
    @Test
    @LongForm
    void fixOpensARouteUnderDockersNftablesBackendToTheMembersOnly() {
        try (HostLab lab = new HostLab("docker-nft", HostProfile.RP_FILTER_1, scratch)) {
            Bystanders.run(lab, SUBJECT, "docker_network");
            List<Probe> members = Probe.echoes(OWNER, List.of("172.30.0.80")).toList();
            List<Probe> neighbours = Probe.echoes(NAS, List.of("172.30.0.80")).toList();
            lab.offer(SUBJECT, RANGE, true);
            lab.settle();
            assertThat(lab.failing(members)).isEqualTo(members);

            String printed = lab.type("weft doctor --fix --yes");
            // As Docker does when it restarts.
            Bystanders.run(lab, SUBJECT, "docker_rules");

            lab.awaitPassing("after this:\n" + printed, members);
            assertThat(printed).contains("when you restart Docker");
            // The agent's finding lasts until it next reads the counters.
            lab.network.await(
                    SUBJECT, "the finding has ended", () -> !lab.doctor().contains("[forwarding-blocked]"));
            assertThat(lab.doctor()).contains("no rule drops what this machine carries");
            // An exit's user marks the neighbours' packets too, with another bit.
            lab.offer(OWNER, Offer.EXIT_KEY, true);
            lab.useExit(SUBJECT, OWNER);
            lab.settle();
            assertThat(lab.failing(neighbours)).isEqualTo(neighbours);
        }
    }

    private static final class Host {
        /** One run shows every cell that fails. */
        private final SoftAssertions cells = new SoftAssertions();

        private final HostLab lab;
        private final ContainerEngine engine;
        private final HostProfile profile;
        private final String meshAddress;
        private final List<String> untyped = new ArrayList<>();

        Host(HostLab lab, ContainerEngine engine, HostProfile profile) throws IOException {
            this.lab = lab;
            this.engine = engine;
            this.profile = profile;
            this.meshAddress = lab.meshAddresses(SUBJECT).get(0);
            String[] parts = Files.readString(Path.of("../docs/3-how-to/docker-host.md"))
                    .replace("\\\n", "")
                    .split("```\n", -1);
            for (int code = 1; code < parts.length; code += 2) {
                untyped.addAll(parts[code].lines().toList());
            }
        }

        /** The page's next command, as it is typed in this lab. */
        private String next(String beginning) {
            String command = untyped.remove(0);
            assertThat(command).startsWith(beginning);
            return command.replace("10.86.0.17", meshAddress)
                    .replaceFirst("^docker", ContainerEngine.CLIENT)
                    .replaceFirst("^sudo ", "");
        }

        private void openUfw(boolean appliesToEngine) {
            while (untyped.get(0).startsWith("ufw")) {
                String command = next("ufw");
                if (appliesToEngine && profile == HostProfile.UFW) {
                    lab.sites.sh(SUBJECT, command);
                }
            }
        }

        void startContainers(String engineName) {
            if (profile == HostProfile.NFTABLES) {
                lab.sites.sh(SUBJECT, OPEN_NFTABLES);
            }
            lab.sites.sh(SUBJECT, next("docker network"));
            lab.sites.sh(SUBJECT, next("docker run"));
            openUfw(true);
            lab.sites.sh(SUBJECT, next("docker run"));
            openUfw(engineName.equals("podman"));
            assertThat(lab.sites.sh(OWNER, next("weft explain"))).contains("may reach");
            List<Probe> closedToLan = List.of(
                    new Probe(NAS, "tcp " + LAN_ADDRESS + " 8081"),
                    new Probe(NAS, "dns " + meshAddress + " 61053 node1.weft"));
            expect("without a role", governed(), closedToLan);
        }

        void routeContainers(String engineName) {
            List<Probe> direct = both(OWNER, "172.30.0.80", 80);
            lab.sites.sh(SUBJECT, next("weft route add"));
            lab.settle();
            lab.sites.sh(OWNER, next("weft route approve"));
            lab.settle();
            if (engineName.equals("recent_docker")) {
                cells.assertThat(Deadline.of(LabWait.SOON)
                                .eventually(() -> lab.failing(direct).equals(direct) && isBlocked()))
                        .as("the route shows as blocked while Docker drops its packets")
                        .isTrue();
            }
            String printed = lab.type(next("sudo weft doctor --fix") + " --yes");
            cells.assertThat(printed).contains("no rule drops what this machine carries");
            assertThat(untyped).isEmpty();
            // The engine writes its rules for the container anew.
            lab.sites.sh(SUBJECT, ContainerEngine.CLIENT + " restart -t 0 wiki");
            expect("with a route to the containers", join(direct, governed()), List.of());
            lab.network.await(OWNER, "the route is carried", () -> !isBlocked());
            sign("allow node1 to 172.30.0.80 port 80/tcp");
            expect("with a rule for one container", join(direct.subList(0, 1), governed()), direct.subList(1, 2));
            sign("");
            lab.withdrawOffers();
            // The roles must not lean on what was opened in Docker for the route.
            lab.sites.sh(SUBJECT, "iptables -F DOCKER-USER || true");
        }

        private boolean isBlocked() {
            return lab.routes(OWNER).routes().stream()
                    .anyMatch(route ->
                            route.range().equals(RANGE) && route.state().equals(RoutesJson.BLOCKED));
        }

        void take(HostRole role) {
            role.assume(lab);
            if (role == HostRole.GATEWAY
                    && Set.of(HostProfile.UFW, HostProfile.FIREWALLD).contains(profile)) {
                lab.type("weft doctor --fix --yes");
            } else if (role == HostRole.GATEWAY && profile == HostProfile.NFTABLES) {
                lab.sites.sh(SUBJECT, "nft insert rule inet filter input udp dport 51826 accept");
            } else if (profile == HostProfile.WG_QUICK_LATER) {
                lab.reset();
                lab.reload();
            }
            List<Probe> governed = join(
                    governed(),
                    switch (role) {
                        case ROUTER, SITE -> both(OWNER, LAN_ADDRESS, 8_080);
                        case GATEWAY -> both(PHONE, meshAddress, 8_080);
                        default -> List.of();
                    });
            expect(role.title + ", without rules", governed, List.of());
            sign(CLOSING);
            expect(role.title + ", with the ports closed", List.of(), governed);
            cells.assertThat(governed).noneMatch(this::explainAllows);
            sign(OPENING);
            expect(role.title + ", with the ports open", governed, List.of());
            cells.assertThat(governed).allMatch(this::explainAllows);
            sign("");
            role.resign(lab);
        }

        /** What the rules decide on: the published ports from the mesh, and the mesh from a container. */
        private List<Probe> governed() {
            return join(
                    join(both(OWNER, meshAddress, 8_080), List.of(new Probe(OWNER, "tcp " + meshAddress + " 8081"))),
                    both(SUBJECT, lab.meshAddresses(OWNER).get(0), 7_100));
        }

        /** What works whatever the rules say: the published ports from the LAN, and a container's LAN and names. */
        private static List<Probe> ungoverned() {
            return Stream.of(
                            both(NAS, LAN_ADDRESS, 8_080).stream(),
                            Probe.queries(NAS, List.of(LAN_ADDRESS), 53, "node1.weft"),
                            Probe.queries(NAS, List.of(LAN_ADDRESS), 53, "site.test"),
                            Probe.echoes(SUBJECT, List.of(HostLab.NAS_ADDRESSES.get(0), HostLab.WEBSITE.get(0))),
                            Probe.lookup(SUBJECT, "node1.weft"),
                            Probe.lookup(SUBJECT, "site.test"))
                    .flatMap(probes -> probes)
                    .toList();
        }

        private void expect(String when, List<Probe> passing, List<Probe> refused) {
            List<Probe> all = join(ungoverned(), join(passing, refused));
            List<Probe> failing = new ArrayList<>();
            Deadline.of(LabWait.SOON).eventually(() -> {
                failing.clear();
                failing.addAll(engine.failing("wiki", all));
                return Set.copyOf(failing).equals(Set.copyOf(refused));
            });
            List<String> wrong = all.stream()
                    .filter(probe -> failing.contains(probe) != refused.contains(probe))
                    .map(probe -> probe + (refused.contains(probe) ? " passes" : " fails"))
                    .toList();
            cells.assertThat(wrong).as(when).isEmpty();
        }

        private void sign(String rules) {
            String text = "default allow\n" + (rules.isEmpty() ? "" : rules + "\nallow all to route:exit");
            lab.network.agent(OWNER).post("/v1/rules", new RulesRequestJson(text, null, null), RulesJson.class);
            lab.settle();
        }

        private boolean explainAllows(Probe probe) {
            String[] words = probe.what().split(" ", -1);
            String sender = probe.from() == PHONE ? "phone" : "node" + probe.from();
            String path =
                    "/v1/access?from=%s&protocol=%s&to=%s&port=%s".formatted(sender, words[0], words[1], words[2]);
            return lab.network.agent(OWNER).get(path, AccessJson.class).allowed();
        }

        private static List<Probe> both(int from, String address, int port) {
            return Stream.of("tcp", "udp")
                    .map(protocol -> new Probe(from, protocol + " " + address + " " + port))
                    .toList();
        }

        private static List<Probe> join(List<Probe> some, List<Probe> others) {
            return Stream.concat(some.stream(), others.stream()).toList();
        }
    }
}
