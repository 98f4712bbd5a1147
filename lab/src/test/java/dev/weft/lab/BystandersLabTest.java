package dev.weft.lab;

import static dev.weft.lab.HostLab.INTERNET;
import static dev.weft.lab.HostLab.OWNER;
import static dev.weft.lab.HostLab.SUBJECT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.finding.Code;
import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.http.json.FindingJson;
import dev.weft.lab.Bystanders.Flow;
import dev.weft.lab.process.Deadline;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The {@link Bystanders}' part of the host matrix. Their flows are recorded before the agent first runs, and compared
 * in each role and after {@code weft down}. What was closed has to stay closed, too.
 *
 * <p>{@code -Dlab.bystanders=all} runs every role, and {@code -Dlab.bystanders=homelab:router:exit} those that are
 * named.
 */
@Tag("lab")
@Timeout(900)
class BystandersLabTest {
    private static final String SHORT_FORM = "hypervisor:exit,homelab:exit_user";

    /** One run shows every cell that differs. */
    private final SoftAssertions cells = new SoftAssertions();

    @TempDir
    private Path scratch;

    static Stream<String> rows() {
        String chosen = System.getProperty("lab.bystanders", SHORT_FORM);
        return chosen.equals("all")
                ? Stream.of(Bystanders.values()).map(Bystanders::word)
                : Stream.of(chosen.split(",", -1));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void whatWorkedBeforeGoesOnWorking(String row) {
        List<String> words = List.of(row.toUpperCase(Locale.ROOT).split(":", -1));
        Bystanders bystanders = Bystanders.valueOf(words.get(0));
        List<HostRole> roles = words.size() == 1
                ? List.of(HostRole.values())
                : words.stream().skip(1).map(HostRole::valueOf).sorted().toList();
        try (HostLab lab = new HostLab("bystanders", HostProfile.RP_FILTER_1, scratch, bare -> {
            bystanders.start(bare);
            compare(bare, bystanders, "without Weft", List.of());
            cells.assertAll();
        })) {
            for (HostRole role : roles) {
                // IPv6 would need the machine to forward it.
                lab.awaitPassing(
                        role.title,
                        role.assume(lab).stream()
                                .filter(probe -> !probe.isIpv6())
                                .toList());
                if (role == HostRole.EXIT_USER) {
                    compareBehindExit(lab, bystanders);
                } else {
                    compare(lab, bystanders, role.title, List.of());
                }
                role.resign(lab);
            }
            lab.network.stop(SUBJECT);
            lab.network.weft(SUBJECT, "down");
            compare(lab, bystanders, "after weft down", List.of());
            cells.assertAll();
        }
    }

    private void compareBehindExit(HostLab lab, Bystanders bystanders) {
        lab.sites.sh(INTERNET, "nft reset counters");
        compare(lab, bystanders, HostRole.EXIT_USER.title, bystanders.throughOwnRules());
        if (bystanders == Bystanders.HOMELAB) {
            String resolver = lab.meshAddresses(SUBJECT).get(0) + " " + NameDuties.DNS_PORT;
            Flow query = new Flow("pod", new Probe(SUBJECT, "dns " + resolver + " node1.weft"));
            cells.assertThat(Bystanders.failing(lab, List.of(query))).isEmpty();
            cells.assertAll();
            askMoreAuthoritiesThanAreRemembered(lab);
            typeRemedies(lab);
            compare(lab, bystanders, "exit's user, after the remedies", List.of());
        }
        // The machine's own packets leave by the same bridge as those that are exempt.
        lab.sites.refused(
                SUBJECT, "curl --silent --noproxy '*' --max-time 1 --interface 198.18.0.2 " + Bystanders.SITE);
        cells.assertThat(lab.sites.sh(INTERNET, "nft list counter inet bystanders beside"))
                .as("packets beside the exit")
                .contains("packets 0 ");
    }

    /** The table must not be taken for changed by that, even when another program changes its own. */
    private static void askMoreAuthoritiesThanAreRemembered(HostLab lab) {
        String remembered = lab.sites.sh(SUBJECT, """
                perl -MIO::Socket::IP -e 'IO::Socket::IP->new(PeerHost => "2001:db8:9::1:$_", PeerPort => 53, Type => SOCK_DGRAM)->send("\\0" x 12) for 1 .. 1100'
                nft list set inet weft_wg0.routing authorities_ip6 | grep -o 2001:db8:9::1: | wc -l
                nft 'add table inet other; delete table inet other'
                """);
        assertThat(remembered.strip()).isEqualTo("1024");
        lab.settle();
        assertThat(lab.network.log(SUBJECT)).doesNotContain("drift");
    }

    private static void typeRemedies(HostLab lab) {
        lab.network.await(SUBJECT, "two networks are named", () -> stranded(lab).size() == 2);
        List<String> remedies = stranded(lab).stream()
                .map(finding -> finding.commands().get(0).command())
                .toList();
        assertThat(remedies)
                .containsExactlyInAnyOrder(
                        "weft route add 10.10.10.0/24 --site-to-site", "weft route add 192.168.1.0/24 --site-to-site");
        new RemedyUser(lab.network).mend(SUBJECT, Code.HOSTS_STRANDED, "status");
        lab.network.settle(List.of(OWNER, SUBJECT));
    }

    private static List<FindingJson> stranded(HostLab lab) {
        return lab.network.status(SUBJECT).findings().stream()
                .filter(finding -> finding.code().equals(Code.HOSTS_STRANDED.word()))
                .toList();
    }

    /** @param lost the flows that a finding names */
    private void compare(HostLab lab, Bystanders bystanders, String when, List<Flow> lost) {
        List<Flow> flows = Bystanders.all(bystanders.open(), bystanders.closed());
        Set<String> expected = Bystanders.names(Bystanders.all(bystanders.closed(), lost));
        Set<String> failing = new TreeSet<>();
        Deadline.of(LabWait.SOON).eventually(() -> {
            failing.clear();
            failing.addAll(Bystanders.failing(lab, flows));
            return failing.equals(expected);
        });
        Figures.report("%s, %s: %d of %d flows fail".formatted(bystanders.word(), when, failing.size(), flows.size()));
        cells.assertThat(failing).as("the flows that fail, " + when).containsExactlyInAnyOrderElementsOf(expected);
    }
}
