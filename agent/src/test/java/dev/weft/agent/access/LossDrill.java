package dev.weft.agent.access;

import static dev.weft.agent.access.NatSites.CLOUD;
import static dev.weft.agent.access.NatSites.HOME;
import static dev.weft.agent.access.NatSites.LAPTOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.story.Machine;
import dev.weft.agent.story.User;
import dev.weft.agent.story.WorldStage;
import dev.weft.agent.testing.Folders;
import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import dev.weft.agent.world.Printed;
import dev.weft.chat.ChatSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds the tutorial's network, loses its founder, and has a {@link User} mend that. */
final class LossDrill extends User {

    /** A tunnel takes this long to notice that its other end has lost the session, and to find a path again. */
    private static final Duration NEW_SESSIONS = Duration.ofSeconds(30);

    private static final String QUERIED = "nas.office.internal";

    private final WorldStage stage;
    private final Path folder;
    private final List<String> facts;
    private final String lost;
    private final List<String> names;
    private final NatSites sites;
    private final SiteChats chats;
    private final List<String> typed = new ArrayList<>();
    private String inviter = "";
    private String token = "";
    private String newest = "";
    private String restoreText = "";
    private boolean isLost;
    private int files;

    /** @param facts the lost machine, and words that {@code LossDrillTest} explains */
    LossDrill(WorldStage stage, List<String> facts) {
        this.stage = stage;
        this.facts = facts;
        folder = stage.files();
        lost = facts.get(0);

        names = facts.contains("alone") ? List.of(CLOUD) : List.of(CLOUD, HOME, LAPTOP);
        sites = new NatSites(stage, names, facts.contains("direct") ? Kind.EASY : Kind.SYMMETRIC);
        chats = new SiteChats(stage.world, sites);
    }

    /** Returns the commands that the user has typed after each loss. */
    List<List<String>> run() throws IOException {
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
            List<List<String>> commands = new ArrayList<>();
            for (int loss = 1; loss <= (facts.contains("twice") ? 2 : 1); loss++) {
                typed.clear();
                transcript.setLength(0);
                lose("loss " + loss);
                recover(before);
                resumeChat("recovery " + loss);
                commands.add(List.copyOf(typed));
            }
            return commands;
        }
    }

    private void recover(Set<String> before) {
        if (facts.contains("asleep")) {
            mend(() -> flowsReturn(
                    before.stream().filter(flow -> !flow.contains(LAPTOP)).collect(Collectors.toSet()), before));
            stage.world.skip(Duration.ofDays(2));
            sites.node(LAPTOP).wake();
            if (flowsReturn(before, before)) {
                return;
            }
        }
        mend(() -> flowsReturn(before, before));
    }

    private boolean flowsReturn(Set<String> wanted, Set<String> allowed) {
        return !isLost
                && sites.comeInTouch()
                && stage.within(NEW_SESSIONS, () -> {
                    Set<String> open = sites.flows(QUERIED);
                    assertThat(open).as(transcript::toString).isSubsetOf(allowed);
                    return open.equals(wanted);
                });
    }

    private void resumeChat(String when) {
        if (facts.contains("backup")) {
            assertThat(restoreText).contains("weft-chat setup");
            Folders.replace(folder.resolve("chat"), chats.folder(lost));
        }
        // Without other members, what is newer than the copy is lost with the disk.
        if (facts.contains("first-backup") || facts.contains("alone")) {
            chats.forgetMessagesOf(lost);
        }
        chats.start(lost);
        chats.talk("after the " + when);
        chats.assertAllArrived();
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
                paste(lost, "weft invite");
                paste(name, "weft join");
                if (!sites.comeInTouch()) {
                    mend(sites::comeInTouch);
                }
            }
        }
        String rules = "allow all to cloud port 80\n";
        if (names.contains(HOME)) {
            type(HOME, "", "route add " + NatSites.HOME_LAN);
            stage.pass(Duration.ofSeconds(2));
            type(lost, "", "route approve home " + NatSites.HOME_LAN);
            type(lost, "", "dns add office.internal " + sites.printerAddress());
            rules += "allow laptop to all\nallow laptop to %1$s\nallow all to %1$s port 53\n"
                    .formatted(sites.printerAddress());
            rules += "allow all to home port " + ChatSettings.DEFAULT_PORT + "\n";
        }
        type(lost, "", "guest add phone --via cloud");
        type(lost, "", "guest add stolen --via cloud");
        type(lost, "", "guest remove stolen");
        type(lost, "", "rules apply --yes " + Files.writeString(folder.resolve("rules"), rules));
        if (facts.contains("second-owner")) {
            type(lost, "", "role set " + helper() + " owner");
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

    private void backUpIf(String fact) {
        if (facts.contains(fact)) {
            type(lost, "", "backup " + folder.resolve("backup.tar.gz"));
        }
    }

    private void lose(String when) {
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
        chats.talk("during the " + when);
        isLost = true;
        if (facts.contains("alone")) {
            provideMachine();
        }
    }

    private boolean isOn(String name) {
        Node node = sites.node(name);
        return node.isAwake() || (node.hasPower() && !node.runsAgent());
    }

    private void provideMachine() {
        sites.reinstall(lost, facts.contains("moved"));
        newest = lost;
    }

    @Override
    protected Map<String, Machine> atHand() {
        Map<String, Machine> machines = new LinkedHashMap<>();
        names.stream()
                .filter(this::isOn)
                .sorted(Comparator.comparing(name -> !name.equals(newest)))
                .forEach(name -> machines.put(name, sites.get(name)));
        return machines;
    }

    @Override
    protected List<String> names() {
        return names;
    }

    /** The lost machine is beyond help, and the sleeping laptop is on a journey. */
    @Override
    protected boolean attend(String machine) {
        return false;
    }

    @Override
    protected boolean holds(String condition, String reader) {
        boolean hasBackup = facts.contains("backup") || facts.contains("first-backup");
        return switch (condition.replace(lost, "it")) {
            case "If it is lost and has a backup", "If it stands in for a machine that has a backup" ->
                isLost && hasBackup;
            case "If it is lost and has no backup" -> isLost && !hasBackup;
            case "If it runs at a new ADDRESS" -> !isLost && facts.contains("moved");
            case "If it was restored from a backup that knows no other member" ->
                !isLost && facts.contains("first-backup");
            case "If only this machine can be reached" -> reader.equals(CLOUD);
            default -> condition.endsWith(" is online and stays away");
        };
    }

    @Override
    protected boolean paste(String where, String command) {
        if (where.equals("a new machine")) {
            provideMachine();
        }
        String name = switch (where) {
            case "a new machine" -> lost;
            case "the machine that made the token" -> inviter;
            default -> where;
        };
        if (!isOn(name)) {
            return false;
        }
        String line = command.replaceFirst("^weft ", "")
                .replace("ADDRESS", sites.get(lost).outerAddress().getHostAddress())
                .replace("FILE", folder.resolve("backup.tar.gz").toString());
        // The options stand for what a terminal would ask, and for systemd.
        switch (line.split(" ", -1)[0]) {
            case "restore" -> {
                restoreText = type(name, "", line).all();
                start(name);
            }
            case "recover" -> type(name, read(folder.resolve("phrase")), line + " --yes");
            case "invite" -> {
                inviter = name;
                token = type(name, "", line).out();
            }
            case "replace" -> {
                Printed run = type(
                        name,
                        facts.contains("phrase") || facts.contains("second-owner")
                                ? read(folder.resolve("phrase"))
                                : "",
                        line + " --yes");
                assertThat(run.err()).contains("weft join");
                inviter = name;
                token = run.out();
                provideMachine();
                paste(lost, "weft join");
            }
            case "join" -> {
                type(name, token, "join - --no-start");
                start(name);
            }
            default -> type(name, "", line);
        }
        return true;
    }

    private void start(String name) {
        if (!sites.get(name).runs()) {
            sites.get(name).start();
        }
        newest = name;
        isLost = false;
        stage.pass(Duration.ofSeconds(2));
    }

    private Printed type(String name, String input, String line) {
        List<String> words = List.of(line.split(" ", -1));
        boolean makesCode = line.matches("guest (add|renew) .*");
        Path file = folder.resolve("guest" + files++ + ".conf");
        Printed run = weft(sites.get(name), input, makesCode ? line + " --output " + file : line);
        assertThat(run.exitCode()).as(transcript::toString).isZero();
        if (makesCode) {
            sites.connect(words.get(2), read(file));
        }
        typed.add(name + ": " + words.get(0));
        return run;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
