package dev.weft.agent.access.virtual;

import static dev.weft.agent.access.virtual.NatSites.CLOUD;
import static dev.weft.agent.access.virtual.NatSites.HOME;
import static dev.weft.agent.access.virtual.NatSites.LAPTOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.access.GuestFile;
import dev.weft.agent.access.Machines;
import dev.weft.agent.cli.CommandRun;
import dev.weft.agent.testing.Folders;
import dev.weft.chat.ChatSettings;
import dev.weft.controlplane.MemberStatus;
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
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds the tutorial's network, loses its founder, and mends that. The user knows the manual's first step and the
 * server's address, and takes every further command from what Weft prints.
 */
public final class LossDrill implements Callable<List<String>> {
    private static final int MAX_STEPS = 8;
    private static final String QUERIED = "nas.office.internal";
    private static final Pattern STEP =
            Pattern.compile("[Rr]un (?:here|on ([^:\\n]+)): (?:sudo )?weft ((?:locate|guest renew) .*)");

    private final Path folder;
    private final List<String> facts;
    private final String lost;
    private final NatSites sites;
    private final SiteChats chats;
    private final List<String> typed = new ArrayList<>();
    private final StringBuilder transcript = new StringBuilder();
    private String owner;
    private String restoreText = "";
    private int files;

    /** @param facts the lost machine, and words that {@code LossDrillTest} explains */
    public LossDrill(Path folder, List<String> facts) {
        this.folder = folder;
        this.facts = facts;
        lost = facts.get(0);
        owner = lost;
        sites = new NatSites(folder, facts.contains("direct"));
        chats = new SiteChats(sites);
    }

    /** Returns the commands that the user has typed after the loss. */
    @Override
    public List<String> call() throws IOException {
        try (sites;
                chats) {
            build();
            Set<String> before = sites.flows(QUERIED);
            assertThat(before.toString())
                    .contains("phone > cloud:80")
                    .doesNotContain("phone > cloud:22", "home > laptop", "stolen");
            if (!facts.contains("alone")) {
                assertThat(before.toString())
                        .contains("laptop > printer:22", "phone > printer:53", "phone asks 192.168.1.20");
                chats.talk("before the loss");
                chats.assertAllArrived();
            }
            typed.clear();
            lose();
            if (facts.contains("unconfirmed")) {
                fetchToken();
            }
            followAdvice();
            if (sites.asleep.remove(LAPTOP)) {
                skip(Duration.ofDays(2));
                followAdvice();
            }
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
        List<String> names = facts.contains("alone") ? List.of(CLOUD) : List.of(CLOUD, HOME, LAPTOP);
        names.forEach(name -> sites.install(name, 1 + names.indexOf(name)));
        type(
                lost,
                "",
                "init --recovery-file " + folder.resolve("phrase")
                        + (facts.contains("named") ? " --endpoint " + ServerName.HOST : ""));
        sites.start(lost, lost);
        backUpIf("first-backup");
        for (String name : names) {
            if (!name.equals(lost)) {
                join(name, name, "invite");
                followAdvice();
            }
        }
        String rules = "allow all to cloud port 80\n";
        if (names.contains(HOME)) {
            type(HOME, "", "route add " + Machines.LAN);
            sites.run(2_000);
            type(owner, "", "route approve home " + Machines.LAN);
            type(owner, "", "dns add office.internal 192.168.1.20");
            rules += "allow laptop to all\nallow laptop to 192.168.1.20\nallow all to 192.168.1.20 port 53\n";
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
        sites.run(5_000);
        backUpIf("backup");
        chats.stop(lost);
        Folders.replace(chats.folder(lost), folder.resolve("chat"));
        chats.start(lost);
        if (!facts.contains("unconfirmed")) {
            skip(Duration.ofDays(40));
            sites.checkPeriodically();
            sites.run(20_000);
        }
    }

    private void backUpIf(String fact) {
        if (facts.contains(fact)) {
            type(lost, "", "backup " + folder.resolve("backup.tar.gz"));
        }
    }

    private void lose() throws IOException {
        if (facts.contains("asleep")) {
            sites.asleep.add(LAPTOP);
        }
        chats.stop(lost);
        sites.get(lost).stop();
        if (facts.contains("unconfirmed")) {
            skip(Duration.ofDays(1));
        }
        sites.run(90_000);
        chats.talk("during the loss");
        sites.install(lost, facts.contains("moved") ? 9 : sites.get(lost).uplink.getAddress()[3]);
        if (facts.contains("backup") || facts.contains("first-backup")) {
            CommandRun run = type(lost, "", "restore " + folder.resolve("backup.tar.gz"));
            restoreText = run.out() + run.err();
            sites.start(lost, "fresh");
            return;
        }
        owner = helper();
        if (facts.contains("phrase")) {
            type(owner, Files.readString(folder.resolve("phrase")), "recover --yes " + lost);
        }
        join(lost, "fresh", "invite --replace " + lost);
    }

    /** Nothing that the restored machine trusts names the others, so it has to refuse them. */
    private void fetchToken() throws IOException {
        String caller = lost.equals(CLOUD) ? HOME : lost;
        weft(caller, "", "locate cloud " + sites.get(CLOUD).uplink.getHostAddress());
        assertThat(sites.eventually(sites::areInTouch)).isFalse();
        assertThat(restoreText).contains("'weft recover'", "'weft invite'", "'weft join'");
        type(helper(), Files.readString(folder.resolve("phrase")), "recover --yes");
        type(lost, type(helper(), "", "invite").out(), "join -");
        // Only a whole daemon watches the file of its contacts.
        sites.get(lost).stop();
        sites.start(lost, "fresh");
    }

    private void join(String name, String hostName, String invite) {
        type(name, type(owner, "", invite).out(), "join -");
        sites.start(name, hostName);
    }

    private void followAdvice() {
        for (int step = 0; step < MAX_STEPS; step++) {
            boolean areInTouch = sites.eventually(sites::areInTouch);
            Map<String, String> screens = new TreeMap<>();
            sites.awake()
                    .forEach(name -> screens.put(name, weft(name, "", "status").out()));
            if (!followsCommand(screens) && (areInTouch || !followsPattern(screens))) {
                break;
            }
        }
        assertThat(sites.areInTouch()).as(transcript::toString).isTrue();
    }

    private boolean followsCommand(Map<String, String> screens) {
        for (Map.Entry<String, String> screen : screens.entrySet()) {
            for (Matcher step = STEP.matcher(screen.getValue()); step.find(); ) {
                String where = Objects.requireNonNullElse(step.group(1), screen.getKey());
                // The model's NATs translate no addresses, so Weft may take any machine for a possible gateway.
                if (!sites.asleep.contains(where) && !step.group(2).contains("--via")) {
                    type(sites.machines.containsKey(where) ? where : owner, "", step.group(2));
                    return true;
                }
            }
        }
        return false;
    }

    /** A machine that hears nobody cannot know the address that it asks for. */
    private boolean followsPattern(Map<String, String> screens) {
        for (Map.Entry<String, String> screen : screens.entrySet()) {
            String name = screen.getKey();
            if (!name.equals(CLOUD)
                    && sites.get(name).plane().snapshot().view().count(MemberStatus.ALIVE) < screens.size()
                    && !typed.contains(name + ": locate")
                    && (screen.getValue() + (name.equals(lost) || lost.equals(CLOUD) ? restoreText : ""))
                            .contains("weft locate")) {
                type(name, "", "locate cloud " + sites.get(CLOUD).uplink.getHostAddress());
                return true;
            }
        }
        return false;
    }

    private CommandRun type(String name, String input, String line) {
        List<String> words = List.of(line.split(" ", -1));
        boolean makesCode = line.matches("guest (add|renew) .*");
        Path file = folder.resolve("guest" + files++ + ".conf");
        CommandRun run = weft(name, input, makesCode ? line + " --output " + file : line);
        assertThat(run.exitCode()).as(transcript::toString).isZero();
        if (makesCode) {
            sites.phones.put(words.get(2), GuestFile.read(file));
        }
        typed.add(name + ": " + words.get(0));
        return run;
    }

    private CommandRun weft(String name, String input, String line) {
        CommandRun run = CommandRun.withInput(input, sites.get(name).folder, line.split(" ", -1));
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

    private static void skip(Duration time) {
        long later = VirtualTime.millis + time.toMillis();
        VirtualTime.millis = later;
    }
}
