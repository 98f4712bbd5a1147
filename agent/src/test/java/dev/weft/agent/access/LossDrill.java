package dev.weft.agent.access;

import static dev.weft.agent.access.NatSites.CLOUD;
import static dev.weft.agent.access.NatSites.HOME;
import static dev.weft.agent.access.NatSites.LAPTOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.story.WorldStage;
import dev.weft.agent.testing.Folders;
import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Printed;
import dev.weft.chat.ChatSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds the tutorial's network, loses its founder, and mends that. The user knows the manual's first step and the
 * server's address, and takes every further command from what Weft prints.
 */
final class LossDrill {
    private static final int MAX_STEPS = 8;

    /** A tunnel takes this long to notice that its other end has lost the session, and to find a path again. */
    private static final Duration NEW_SESSIONS = Duration.ofSeconds(30);

    private static final String QUERIED = "nas.office.internal";
    private static final Pattern STEP =
            Pattern.compile("[Rr]un (?:here|on ([^:\\n]+)): (?:sudo )?weft ((?:locate|guest renew) .*)");

    private final WorldStage stage;
    private final Path folder;
    private final List<String> facts;
    private final String lost;
    private final List<String> names;
    private final NatSites sites;
    private final SiteChats chats;
    private final List<String> typed = new ArrayList<>();
    private final StringBuilder transcript = new StringBuilder();
    private String owner;
    private String restoreText = "";
    private int files;

    /** @param facts the lost machine, and words that {@code LossDrillTest} explains */
    LossDrill(WorldStage stage, List<String> facts) {
        this.stage = stage;
        this.facts = facts;
        folder = stage.files();
        lost = facts.get(0);
        owner = lost;
        names = facts.contains("alone") ? List.of(CLOUD) : List.of(CLOUD, HOME, LAPTOP);
        sites = new NatSites(stage, names, facts.contains("direct") ? Kind.EASY : Kind.SYMMETRIC);
        chats = new SiteChats(stage.world, sites);
    }

    /** Returns the commands that the user has typed after the loss. */
    List<String> run() throws IOException {
        try (chats) {
            build();
            Set<String> before = sites.flows(QUERIED);
            assertThat(before.toString())
                    .contains("phone > cloud:80")
                    .doesNotContain("phone > cloud:22", "home > laptop", "stolen");
            if (!facts.contains("alone")) {
                assertThat(before.toString())
                        .contains("laptop > printer:22", "phone > printer:53", "phone asks " + sites.printerAddress());
                chats.talk("before the loss");
                chats.assertAllArrived();
            }
            typed.clear();
            lose();
            if (facts.contains("unconfirmed")) {
                fetchToken();
            }
            followAdvice();
            if (facts.contains("asleep")) {
                stage.world.skip(Duration.ofDays(2));
                sites.node(LAPTOP).wake();
                followAdvice();
            }
            if (facts.contains("named")) {
                sites.reconnectPhones();
            }
            stage.within(NEW_SESSIONS, () -> sites.flows(QUERIED).equals(before));
            assertThat(sites.flows(QUERIED)).as(transcript::toString).isEqualTo(before);
            if (facts.contains("backup")) {
                assertThat(restoreText).contains("weft-chat setup");
                Folders.replace(folder.resolve("chat"), chats.folder(lost));
            } else if (facts.contains("first-backup")) {
                chats.forgetMessagesOf(lost);
            }
            chats.start(lost);
            chats.talk("after the recovery");
            chats.assertAllArrived();
            return typed;
        }
    }

    private String helper() {
        return lost.equals(CLOUD) ? HOME : CLOUD;
    }

    private void build() throws IOException {
        type(
                lost,
                "",
                "init --no-start --recovery-file " + folder.resolve("phrase")
                        + (facts.contains("named") ? " --endpoint " + NatSites.CLOUD_NAME : ""));
        start(lost);
        backUpIf("first-backup");
        for (String name : names) {
            if (!name.equals(lost)) {
                join(name, "invite");
                followAdvice();
            }
        }
        String rules = "allow all to cloud port 80\n";
        if (names.contains(HOME)) {
            type(HOME, "", "route add " + NatSites.HOME_LAN);
            stage.pass(Duration.ofSeconds(2));
            type(owner, "", "route approve home " + NatSites.HOME_LAN);
            type(owner, "", "dns add office.internal " + sites.printerAddress());
            rules += "allow laptop to all\nallow laptop to %1$s\nallow all to %1$s port 53\n"
                    .formatted(sites.printerAddress());
            rules += "allow all to home port " + ChatSettings.DEFAULT_PORT + "\n";
        }
        type(owner, "", "guest add phone --via cloud");
        type(owner, "", "guest add stolen --via cloud");
        type(owner, "", "guest remove stolen");
        type(owner, "", "rules apply --yes " + Files.writeString(folder.resolve("rules"), rules));
        if (facts.contains("second-owner")) {
            type(owner, "", "role set " + helper() + " owner");
        }
        names.forEach(chats::start);
        stage.pass(Duration.ofSeconds(5));
        backUpIf("backup");
        chats.stop(lost);
        Folders.replace(chats.folder(lost), folder.resolve("chat"));
        chats.start(lost);
        if (!facts.contains("unconfirmed")) {
            stage.world.skip(Duration.ofDays(40));
            stage.pass(Duration.ofSeconds(20));
        }
    }

    private void backUpIf(String fact) throws IOException {
        if (facts.contains(fact)) {
            type(lost, "", "backup " + folder.resolve("backup.tar.gz"));
        }
    }

    private void lose() throws IOException {
        if (facts.contains("asleep")) {
            sites.node(LAPTOP).sleep();
        }
        chats.stop(lost);
        sites.node(lost).cutPower();
        Folders.delete(chats.folder(lost));
        if (facts.contains("unconfirmed")) {
            stage.world.skip(Duration.ofDays(1));
        }
        stage.pass(Duration.ofSeconds(90));
        chats.talk("during the loss");
        sites.reinstall(lost, facts.contains("moved"));
        if (facts.contains("backup") || facts.contains("first-backup")) {
            restoreText =
                    type(lost, "", "restore " + folder.resolve("backup.tar.gz")).all();
            start(lost);
            return;
        }
        owner = helper();
        if (facts.contains("phrase")) {
            type(owner, Files.readString(folder.resolve("phrase")), "recover --yes " + lost);
        }
        join(lost, "invite --replace " + lost);
    }

    /** Nothing that the restored machine trusts names the others, so it has to refuse them. */
    private void fetchToken() throws IOException {
        String caller = lost.equals(CLOUD) ? HOME : lost;
        weft(caller, "", "locate cloud " + sites.get(CLOUD).outerAddress().getHostAddress());
        assertThat(sites.comeInTouch()).isFalse();
        assertThat(restoreText).contains("'weft recover'", "'weft invite'", "'weft join'");
        type(helper(), Files.readString(folder.resolve("phrase")), "recover --yes");
        type(lost, type(helper(), "", "invite").out(), "join - --no-start");
    }

    private void join(String name, String invite) throws IOException {
        type(name, type(owner, "", invite).out(), "join - --no-start");
        start(name);
    }

    private void start(String name) {
        sites.get(name).start();
        stage.pass(Duration.ofSeconds(2));
    }

    private void followAdvice() throws IOException {
        for (int step = 0; step < MAX_STEPS; step++) {
            boolean areInTouch = sites.comeInTouch();
            Map<String, String> screens = new TreeMap<>();
            sites.awake()
                    .forEach(name -> screens.put(name, weft(name, "", "status").out()));
            if (!followsCommand(screens) && (areInTouch || !followsPattern(screens))) {
                break;
            }
        }
        assertThat(sites.areInTouch()).as(transcript::toString).isTrue();
    }

    private boolean followsCommand(Map<String, String> screens) throws IOException {
        for (Map.Entry<String, String> screen : screens.entrySet()) {
            for (Matcher step = STEP.matcher(screen.getValue()); step.find(); ) {
                String where = Objects.requireNonNullElse(step.group(1), screen.getKey());
                if (!sites.has(where) || sites.awake().contains(where)) {
                    type(sites.has(where) ? where : owner, "", step.group(2));
                    return true;
                }
            }
        }
        return false;
    }

    /** A machine that hears nobody cannot know the address that it asks for. */
    private boolean followsPattern(Map<String, String> screens) throws IOException {
        for (Map.Entry<String, String> screen : screens.entrySet()) {
            String name = screen.getKey();
            if (!name.equals(CLOUD)
                    && !sites.seesAll(name)
                    && !typed.contains(name + ": locate")
                    && (screen.getValue() + (name.equals(lost) || lost.equals(CLOUD) ? restoreText : ""))
                            .contains("weft locate")) {
                type(name, "", "locate cloud " + sites.get(CLOUD).outerAddress().getHostAddress());
                return true;
            }
        }
        return false;
    }

    private Printed type(String name, String input, String line) throws IOException {
        List<String> words = List.of(line.split(" ", -1));
        boolean makesCode = line.matches("guest (add|renew) .*");
        Path file = folder.resolve("guest" + files++ + ".conf");
        Printed run = weft(name, input, makesCode ? line + " --output " + file : line);
        assertThat(run.exitCode()).as(transcript::toString).isZero();
        if (makesCode) {
            sites.connect(words.get(2), Files.readString(file));
        }
        typed.add(name + ": " + words.get(0));
        return run;
    }

    private Printed weft(String name, String input, String line) {
        Printed run = sites.get(name).attempt(input, List.of(line.split(" ", -1)));
        transcript
                .append("\n")
                .append(name)
                .append("$ weft ")
                .append(line)
                .append("\n")
                .append(run.err())
                .append(run.out());
        return run;
    }
}
