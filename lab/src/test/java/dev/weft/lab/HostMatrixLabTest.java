package dev.weft.lab;

import static dev.weft.lab.HostLab.OWNER;
import static dev.weft.lab.HostLab.SUBJECT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every role on every kind of host, against the table in docs/2-start/requirements.md. A cell either works untouched,
 * or Weft names the cause, and works once the printed remedy has been typed.
 *
 * <p>{@code -Dlab.matrix=all} runs every cell, and {@code -Dlab.matrix=ufw,docker:exit} those that are named.
 */
@Tag("lab")
@Timeout(900)
class HostMatrixLabTest {
    /** {@link OrdinaryHostsLabTest} has ufw, Docker and radvd, and every lab test has {@code rp_filter}. */
    private static final String SHORT_FORM = "firewalld:site,openvpn:exit";

    private static final String WORKS = "works";
    private static final String FIREWALL = "firewall";
    /** The words of a cell, and the codes with which doctor names each. */
    private static final Map<String, String> CAUSES =
            Map.of(FIREWALL, "forwarding-blocked|members-filtered", "IPv6", "ipv6-not-forwarded|ipv4-only");

    private static final Pattern REMEDY = Pattern.compile("as root: (.*) \\[[a-z-]+]");

    @TempDir
    private Path scratch;

    private static List<HostRole> chosenRoles(HostProfile profile) {
        List<String> chosen =
                List.of(System.getProperty("lab.matrix", SHORT_FORM).split(",", -1));
        return Stream.of(HostRole.values())
                .filter(role -> Stream.of(
                                "all",
                                profile.word(),
                                profile.word() + ":" + role.name().toLowerCase(Locale.ROOT))
                        .anyMatch(chosen::contains))
                .toList();
    }

    static Stream<HostProfile> profiles() {
        return Stream.of(HostProfile.values())
                .filter(profile -> !chosenRoles(profile).isEmpty());
    }

    @Test
    void manualHasEveryCell() throws IOException {
        for (HostProfile profile : HostProfile.values()) {
            for (HostRole role : HostRole.values()) {
                assertThat(promised(profile, role)).allMatch(word -> word.equals(WORKS) || CAUSES.containsKey(word));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void rolesWorkOrNameTheirRemedy(HostProfile profile) throws IOException {
        try (HostLab lab = new HostLab(profile, scratch)) {
            for (HostRole role : chosenRoles(profile)) {
                String cell = profile.title + ", " + role.title;
                Deadline time = Deadline.unlimited();
                List<String> causes = promised(profile, role);
                List<Probe> probes = role.assume(lab);
                if (!causes.contains(WORKS)) {
                    assertDeadAndSaysSo(lab, role, causes, probes);
                    typeRemedies(lab, cell, causes);
                }
                lab.awaitPassing(cell, probes);
                lab.reload();
                lab.awaitPassing(cell + ", after a reload", probes);
                assertNoFalseAlarm(lab);
                Figures.report(cell + ": " + String.join(", ", causes) + " (" + time.elapsedMillis() / 1_000 + " s)");
                role.resign(lab);
                lab.reset();
            }
        }
    }

    /** Nobody has run doctor yet. */
    private static void assertDeadAndSaysSo(HostLab lab, HostRole role, List<String> causes, List<Probe> probes) {
        lab.network.await(SUBJECT, "the " + role.title + " fails as the table says", () -> {
            List<Probe> failing = lab.failing(probes);
            return !failing.isEmpty()
                    && causes.contains(FIREWALL) != failing.stream().allMatch(Probe::isIpv6);
        });
        if (role == HostRole.MEMBER) {
            return;
        }
        for (String cause : causes) {
            lab.network.await(
                    SUBJECT,
                    "the agent of the " + role.title + " names the cause " + cause,
                    () -> lab.findings(SUBJECT).stream().anyMatch(code -> code.matches(CAUSES.getOrDefault(cause, "")))
                            || lab.failing(probes).isEmpty());
        }
        if (causes.contains(FIREWALL)
                && List.of(HostRole.ROUTER, HostRole.SITE, HostRole.EXIT).contains(role)) {
            lab.network.await(
                    OWNER,
                    "the other member knows",
                    () -> lab.routes(OWNER).routes().stream()
                            .filter(route -> route.router().name().equals("node" + SUBJECT))
                            .allMatch(route -> route.state().equals(RoutesJson.BLOCKED)));
            assertThat(lab.routes(OWNER).notes()).anyMatch(note -> note.contains("its firewall drops"));
        }
    }

    /** Rules that the user types follow {@code --fix}, because IPv6 needs its own once it is forwarded. */
    private static void typeRemedies(HostLab lab, String cell, List<String> causes) {
        String printed = lab.doctor();
        for (String cause : causes) {
            assertThat(printed).as(cell).containsPattern("\\[(" + CAUSES.get(cause) + ")]");
        }
        List<String> typed = new ArrayList<>();
        if (printed.contains("doctor --fix")) {
            typed.add("weft doctor --fix --yes");
            printed = lab.type(typed.get(0));
            assertThat(printed)
                    .as("nothing is left to repair")
                    .contains("\nsettings ")
                    .doesNotContain("doctor --fix");
        }
        for (Matcher remedy = REMEDY.matcher(printed); remedy.find(); ) {
            typed.add(remedy.group(1));
            lab.sites.sh(SUBJECT, remedy.group(1));
        }
        assertThat(typed).as("a remedy in:\n" + printed).isNotEmpty();
    }

    private static void assertNoFalseAlarm(HostLab lab) {
        lab.network.await(
                SUBJECT,
                "no fault is reported while everything works",
                () -> !lab.findings(SUBJECT).contains("forwarding-blocked")
                        && lab.routes(OWNER).routes().stream()
                                .noneMatch(route -> route.state().equals(RoutesJson.BLOCKED)));
        assertThat(lab.findings(SUBJECT)).doesNotContain("routing-failed", "advertisements-ignored", "route-conflict");
    }

    private static List<String> promised(HostProfile profile, HostRole role) throws IOException {
        List<List<String>> rows = Files.readAllLines(Path.of("../docs/2-start/requirements.md")).stream()
                .map(line -> List.of(line.split(" ?\\| ?", -1)))
                .filter(cells -> cells.size() > HostRole.values().length)
                .toList();
        int column = rows.get(0).indexOf(role.title);
        List<String> row = rows.stream()
                .filter(cells -> cells.get(1).equals(profile.title))
                .findFirst()
                .orElseThrow();
        return List.of(row.get(column).split(", ", -1));
    }
}
