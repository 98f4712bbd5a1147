package dev.weft.agent.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.finding.Code;
import dev.weft.agent.os.InMemory;
import dev.weft.agent.story.Machine;
import dev.weft.agent.story.WorldStage;
import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Provokes findings and errors, runs their remedies as they are printed, and sees them gone. The commands and the cores
 * are real, and the kernel is a fake. {@code packaging/test/evening} does the same where it takes a real machine.
 */
@Tag("slow")
class RemediesTest {
    private static final Pattern STEP = Pattern.compile("(?m)(?:^ *Run|, run) (here|on [^:]+): (?:sudo )?(.*)$");

    private final Path folder;

    @AutoClose
    private final Network network;

    RemediesTest(@TempDir(factory = InMemory.class) Path folder) {
        this.folder = folder;
        network = new Network(new Machines(new WorldStage(folder, 1)));
    }

    private void begin(String... members) {
        network.found("anna");
        List.of(members).forEach(member -> network.add(member, "anna", ""));
    }

    private AgentPaths paths(String machine) {
        return WorldStage.node(network.machines().get(machine)).paths();
    }

    private void append(String machine, String line) throws IOException {
        Files.writeString(
                paths(machine).configFile(), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** The steps that {@code weft status} prints below the finding. */
    private List<MatchResult> steps(String machine, Code code) {
        String status = network.run(machine, "status").out();
        assertThat(status).as(network::transcript).contains("[" + code.word() + "]\n");
        String below = status.substring(status.indexOf("[" + code.word() + "]\n"));
        return steps(
                below.lines().skip(1).takeWhile(line -> line.startsWith(" ")).collect(Collectors.joining("\n")));
    }

    private List<MatchResult> steps(String printed) {
        List<MatchResult> steps = STEP.matcher(printed).results().toList();
        assertThat(steps).as(network::transcript).isNotEmpty();
        return steps;
    }

    /** @param others the machines that the step may name by their ids */
    private Printed paste(String here, MatchResult step, String... others) {
        String where = step.group(1);
        String machine = where.equals("here")
                ? here
                : where.matches("on (anna|an owner|an admin)")
                        ? "anna"
                        : List.of(others).stream()
                                .filter(other ->
                                        where.contains(network.id(other).substring(0, 8)))
                                .findFirst()
                                .orElseThrow();
        assertThat(step.group(2)).startsWith("weft ");
        return network.run(machine, step.group(2).substring("weft ".length()));
    }

    private void mend(String machine, Code code, int step, String... others) {
        paste(machine, steps(machine, code).get(step), others);
        assertThat(network.findings(machine)).as(network::transcript).doesNotContain(code.word());
    }

    @Test
    void aLostMachineIsReplacedAsPrinted() {
        begin("router", "laptop", "bob");
        network.run("anna", "guest add phone --via router");
        List.of("router", "laptop").forEach(name -> network.machines().get(name).set(Machine.Fault.POWERLESS, true));
        network.pass(Duration.ofSeconds(60));
        mend("anna", Code.MEMBER_NEEDED, 2);
        mend("anna", Code.MEMBERS_DEAD, 2);
    }

    @Test
    void aPairWithoutAPathIsToldWhichMachineCanRelay() {
        begin("bob", "eve");
        network.run("anna", "config set relay false");
        List.of("bob", "eve").forEach(name -> network.machines().get(name).moveTo(Kind.SYMMETRIC));
        network.pass(Duration.ofSeconds(90));
        paste("bob", steps("bob", Code.TUNNEL_UNANSWERED).get(0));
        network.pass(Duration.ofSeconds(20));
        assertThat(network.machines().get("bob").pings(network.machines().get("eve")))
                .isTrue();
    }

    private String setting(String machine, String key) {
        return network.get(machine, "/v1/settings").at("/values/" + key).toString();
    }

    @Test
    void aChangeIsNotBlamedForWhatAnotherSettingHasCaused() {
        begin("home");

        assertThat(network.run("home", "config set name anna").out()).contains("But 2 members are called");
        assertThat(network.run("home", "config set mtu 1300").out()).doesNotContain("But");
    }

    @Test
    void settings() throws IOException {
        begin();
        append("anna", "metered = true");
        mend("anna", Code.SETTINGS_CHANGED, 0);
        assertThat(setting("anna", "metered")).isEqualTo("true");

        append("anna", "acceptDomains = [\".\"]\nacceptDomains = [\"home.example.org\"]");
        assertThat(network.attempt("anna", "up").succeeded()).isFalse();
        assertThat(network.attempt("anna", "restart").succeeded()).isFalse();
        mend("anna", Code.SETTINGS_INVALID, 0);
        assertThat(setting("anna", "acceptDomains")).isEqualTo("[\".\",\"home.example.org\"]");

        for (String line : List.of(
                "shortNames = true",
                "shortNames = home, nas",
                "log_level = debug",
                "colour = \"red\"",
                "mtu: 1300",
                "listenPort = 0")) {
            append("anna", line);
            mend("anna", Code.SETTINGS_INVALID, 0);
        }
        assertThat(List.of(setting("anna", "shortNames"), setting("anna", "logLevel"), setting("anna", "mtu")))
                .containsExactly("[\"home\",\"nas\"]", "\"debug\"", "1300");

        append("anna", "strictDns = maybe\nrelay = perhaps");
        network.machines().stop("anna");
        Printed stopped = network.attempt("anna", "status");
        assertThat(stopped.err()).contains("none can start with these settings", "strictDns");
        List<MatchResult> steps = steps(stopped.err());
        assertThat(steps).hasSize(3).last().extracting(step -> step.group(2)).isEqualTo("weft agent");
        assertThat(network.attempt("anna", steps.get(0).group(2).substring("weft ".length()))
                        .err())
                .contains("more is wrong");
        paste("anna", steps.get(1));
        network.start("anna", "anna");
        assertThat(network.findings("anna")).containsOnly(Code.SHORT_NAME_UNKNOWN.word());
    }

    @Test
    void names() {
        begin("bob", "router");
        assertThat(network.run("router", "config set name bob").out())
                .contains("name = \"bob\"", "The agent runs with it", "[name-shared]");
        mend("anna", Code.NAME_SHARED, 0, "bob", "router");

        network.run("anna", "name add photos --to anna");
        network.run("router", "config set name photos");
        mend("anna", Code.NAME_RESERVED, 0, "router");
        // Which of two namesakes was asked to give way depends on their ids.
        network.run("bob", "config set name bob");

        List<MatchResult> own = steps(network.run("anna", "dns add . bob").out());
        network.run("anna", "domain set home.example.org");
        assertThat(network.run("anna", "domain").out()).contains("Accepted by nobody.");
        paste("anna", own.get(0));
        mend("bob", Code.DOMAIN_NOT_ACCEPTED, 1);
        mend("router", Code.DOMAIN_NOT_ACCEPTED, 0);
        network.pass(Duration.ofSeconds(10));
        assertThat(network.run("anna", "domain").out()).as(network::transcript).contains("photos-2.");
        assertThat(network.run("bob", "dns").out()).contains("not accepted");
        network.run("bob", "dns accept");
        assertThat(setting("bob", "declineDomains")).isEqualTo("[]");
        assertThat(network.get("bob", "/v1/dns").at("/domains/0/accepted").asBoolean())
                .isTrue();
    }

    @Test
    void routesAndExits() {
        begin(Machines.ROUTER);
        assertThat(network.run(Machines.ROUTER, "route add 192.168.1.0 --dry-run")
                        .err())
                .contains("is one host", "192.168.1.0/24");
        assertThat(network.run("anna", "dns add all router --dry-run").err()).contains("did you mean '.'");
        network.run(Machines.ROUTER, "route add " + Machines.LAN);
        mend(Machines.ROUTER, Code.ROUTE_UNAPPROVED, 0);
        network.run(Machines.ROUTER, "exit offer");
        mend("anna", Code.ROUTE_UNAPPROVED, 0);
        network.run("anna", "exit use router");
        mend("anna", Code.EXIT_IN_USE, 0);
        network.run("anna", "exit use router");
        network.run(Machines.ROUTER, "exit remove");
        mend("anna", Code.EXIT_UNUSABLE, 0);
    }

    @Test
    void aTokenThatAnotherMachineHasUsed() {
        begin();
        String token = network.run("anna", "invite").out();
        assertThat(network.join("bob", "bob", token)).isTrue();
        assertThat(network.join("eve", "eve", token)).isTrue();
        assertThat(network.run("eve", "status").out())
                .contains("needs a new token")
                .doesNotContain("thief", "state folder");

        List<MatchResult> steps = steps("eve", Code.NOT_A_MEMBER);
        network.machines().stop("eve");
        assertThat(steps.get(1).group(2)).isEqualTo("weft join");
        assertThat(network.join("eve", "eve", paste("eve", steps.get(0)).out()))
                .as(network::transcript)
                .isTrue();
        assertThat(network.isAdmitted("eve", "anna")).isTrue();
        assertThat(network.findings("eve")).doesNotContain(Code.NOT_A_MEMBER.word());
    }

    @Test
    void ownersAndTheirPhrase() throws IOException, InterruptedException {
        begin("bob");
        Files.writeString(paths("anna").stateFolder().resolve("recovery-phrase"), "nine words");
        for (MatchResult step : steps("anna", Code.PHRASE_ON_DISK)) {
            assertThat(new ProcessBuilder("sh", "-c", step.group(2)).start().waitFor())
                    .isZero();
        }
        assertThat(network.findings("anna")).isEmpty();

        network.run("anna", "leave --yes");
        mend("bob", Code.NO_OWNER, 0);
    }

    /** Pastes the first step of a refusal, and returns all its steps. */
    private List<MatchResult> follow(String machine, String refused) {
        Printed error = network.attempt(machine, refused);
        assertThat(error.succeeded()).as(network::transcript).isFalse();
        List<MatchResult> steps = steps(error.err());
        paste(machine, steps.get(0));
        return steps;
    }

    @Test
    void errorsOfMembership() {
        begin("bob");
        follow("new", "status");
        assertThat(network.attempt("new", "status").err()).doesNotContain("not in a network");

        follow("bob", "init");
        network.run("bob", "init");
    }

    @Test
    void errorsOfBackupAndRestore() throws IOException {
        begin();
        String id = network.id("anna");
        Path archive = Files.writeString(folder.resolve("anna.tar.gz"), "an older one");
        follow("anna", "backup " + archive);
        String again = follow("anna", "restore " + archive).get(1).group(2);
        follow("anna", again.substring("weft ".length()));
        network.start("anna", "anna");
        assertThat(network.id("anna")).isEqualTo(id);
    }

    /** These errors end with their command, and name its machine in words. */
    @Test
    void errorsOfAnExitThatIsNotReady() {
        begin(Machines.ROUTER);
        network.run(Machines.ROUTER, after("there: weft ", network.attempt("anna", "exit use router")));
        network.run("anna", after("on an owner: weft ", network.attempt("anna", "exit use router")));
        network.run("anna", "exit use router");
    }

    private static String after(String words, Printed error) {
        assertThat(error.err()).contains(words);
        return error.err()
                .substring(error.err().indexOf(words) + words.length())
                .strip();
    }
}
