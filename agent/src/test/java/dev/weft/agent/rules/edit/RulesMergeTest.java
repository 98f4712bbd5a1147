package dev.weft.agent.rules.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.Repeats;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.inquiry.RulesLog;
import dev.weft.controlplane.rules.Incoming;
import dev.weft.controlplane.rules.Protocol;
import dev.weft.controlplane.rules.Rulebook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RulesMergeTest {
    private static final int SEEDS = Integer.getInteger("merge.seeds", Repeats.of(30, 150));
    private static final List<String> MEMBERS = List.of("node1", "node2", "laptop", "server", "nas");

    private final Team team = new Team();

    @Test
    void tagsThatEachSideHasTakenStayTaken() {
        String rule = " # staff\nallow tag:staff to server\ndefault deny\n";

        assertThat(team.text(team.diverge(
                        "tag staff = laptop, nas" + rule,
                        "tag staff = laptop" + rule,
                        "tag staff = nas, node2" + rule)))
                .isEqualTo("tag staff = node2" + rule);
    }

    @Test
    void twoChangesToOneRuleClashAndCannotBeSigned() {
        Versions.Named merged =
                team.diverge("allow nas to server", "allow nas to server port 1", "allow nas to server port 2");

        assertThat(merged.clashes()).hasSize(1);
        assertThat(team.text(merged)).contains("port 1", "=======", "port 2");
        assertThatThrownBy(() -> team.edit(1, team.export())).hasMessageContaining("two changes clash");
    }

    @Test
    void removalsThatTogetherLeaveAServerOpenNeedAQuestion() {
        assertThat(team.diverge(
                                "default allow\nallow nas to server\nallow laptop to server",
                                "default allow\nallow nas to server",
                                "default allow\nallow laptop to server")
                        .clashes())
                .singleElement()
                .asString()
                .contains("reaches server");
    }

    @Test
    void aBaseThatIsNoLongerHeldIsNotReplacedByAnOlderOne() {
        team.sign(2, "allow node1 to server");
        team.sign(1, "allow node1 to server\nallow nas to server");
        Runnable late = team.signApart(2, "allow node1 to server\nallow nas to server\ndeny nas to laptop", 0);
        IntStream.rangeClosed(1, RulesLog.MAX_PER_SIGNER + 1)
                .forEach(round -> team.sign(1, "allow node1 to server\n# " + round));
        team.mesh.after(Duration.ofDays(1)).checkpoint(1);
        late.run();

        assertThat(team.on(1).present().clashes()).isNotEmpty();
    }

    @Test
    @Tag("slow")
    void aMergeWithoutAQuestionKeepsBothChangesAndGrantsNothingThatEitherTookAway() {
        int clean = 0;
        for (int seed = 1; seed <= SEEDS; seed++) {
            Random random = new Random(seed);
            Team each = new Team();
            List<String> base = randomFile(random);
            String byDefault = seed % 3 == 0 ? "default deny\n" : "default allow\ndeny nas to node1 port 9\n";
            List<String> texts = Stream.of(base, edited(base, random), edited(base, random))
                    .map(lines -> byDefault + String.join("\n", lines))
                    .toList();
            Versions.Named merged = each.diverge(texts.get(0), texts.get(1), texts.get(2));
            if (merged.clashes().isEmpty()) {
                clean++;
                for (Function<String, Set<String>> reading : List.<Function<String, Set<String>>>of(
                        text -> open(each, text), text -> statements(each, text))) {
                    for (String side : texts.subList(1, 3)) {
                        Set<String> taken = reading.apply(texts.get(0));
                        taken.removeAll(reading.apply(side));
                        assertThat(reading.apply(each.text(merged)))
                                .as("seed %d", seed)
                                .noneMatch(taken::contains);
                    }
                }
                Set<String> added = statements(each, texts.get(1) + "\n" + texts.get(2));
                added.removeAll(statements(each, texts.get(0)));
                assertThat(added).as("seed %d", seed).isSubsetOf(statements(each, each.text(merged)));
            }
        }
        System.out.println(clean + " of " + SEEDS + " merges needed no question");
        assertThat(clean).isBetween(SEEDS / 2, SEEDS - 1);
    }

    @Test
    @Tag("slow")
    void exportingAndApplyingChangesNothingHoweverOften() {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Random random = new Random(seed);
            Team each = new Team();
            each.sign(1, String.join("\n", randomFile(random)));
            switch (seed % 3) {
                case 0 -> each.mesh.announce(3, "attic");
                case 1 -> each.mesh.sign(new TrustChange.Revoke(each.mesh.id(4)));
                default -> each.mesh.join("nas");
            }
            String first = each.text(each.on(1).present());
            Set<String> open = open(each, each.rulebook());
            for (int owner : List.of(2, 1, 2)) {
                assertThat(each.edit(owner, each.export()).changesAnything())
                        .as("seed %d", seed)
                        .isFalse();
                each.sign(owner, each.export());
                assertThat(each.text(each.on(1).present())).as("seed %d", seed).isEqualTo(first);
                assertThat(open(each, each.rulebook())).as("seed %d", seed).isEqualTo(open);
            }
        }
    }

    @Test
    @Tag("slow")
    void everyLineOfTwoConcurrentEditsStaysOrIsNamedToTheSigner() {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Random random = new Random(seed);
            List<String> base = randomFile(random);
            base.add("default deny");
            List<String> first = annotated(base, "first", random);
            List<String> second = annotated(base, "second", random);
            List<String> firsts =
                    first.stream().filter(line -> !base.contains(line)).toList();
            List<String> both = Stream.concat(firsts.stream(), second.stream().filter(line -> !base.contains(line)))
                    .toList();
            Team each = new Team();
            each.sign(1, String.join("\n", base));
            String version = each.on(2).name();
            each.sign(1, String.join("\n", first));
            RulesEdit late = new RulesEdit(each.on(2), String.join("\n", second), version, 0);

            assertThat(String.join("\n", second) + late.warnings())
                    .as("signed late, seed %d", seed)
                    .contains(firsts);
            assertThat(each.text(late.merged())).as("merged, seed %d", seed).contains(both);
            Team apart = new Team();
            assertThat(apart.text(apart.diverge(
                            String.join("\n", base), String.join("\n", first), String.join("\n", second))))
                    .as("signed apart, seed %d", seed)
                    .contains(both);
        }
    }

    /** Adds lines of each kind that no other text has, some of them in the place of an old one. */
    private static List<String> annotated(List<String> base, String author, Random random) {
        List<String> lines = new ArrayList<>(base);
        for (int edit = random.nextInt(4); edit >= 0; edit--) {
            int port = 100 * author.length() + edit;
            int at = 2 + random.nextInt(lines.size() - 2);
            if (at < lines.size() - 1 && random.nextInt(3) == 0) {
                lines.remove(at);
            }
            lines.add(
                    at,
                    switch (random.nextInt(4)) {
                        case 0 -> "# by " + author + " " + edit;
                        case 1 -> "tag " + author + edit + " =";
                        case 2 -> "expect nas never reaches node1 port " + port;
                        default -> "allow laptop to server port " + port;
                    });
        }
        return lines;
    }

    private static Set<String> statements(Team team, String text) {
        return team.edit(1, text).draft().file().statements(NodeId::shortText);
    }

    private static Set<String> open(Team team, String text) {
        return open(team, team.rulebook().with(team.edit(1, text).draft()));
    }

    /** Asks the rulebook as the kernel's table does, without the graph that the merge uses. */
    private static Set<String> open(Team team, Rulebook rules) {
        Set<String> open = new HashSet<>();
        List<NodeId> nodes = team.mesh.view().members().stream().map(Member::id).toList();
        for (NodeId to : nodes) {
            Incoming incoming = rules.into(to);
            for (NodeId from : nodes) {
                IntStream.rangeClosed(1, 4)
                        .filter(port -> !from.equals(to) && incoming.from(from).contains(Protocol.TCP, port))
                        .forEach(port -> open.add(from + " " + to + " " + port));
            }
        }
        return open;
    }

    private static List<String> randomFile(Random random) {
        List<String> lines = new ArrayList<>(List.of(tag("a", random), tag("b", random)));
        Stream.generate(() -> line(random)).limit(random.nextInt(8)).forEach(lines::add);
        return lines;
    }

    private static List<String> edited(List<String> base, Random random) {
        List<String> lines = new ArrayList<>(base);
        for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
            int at = random.nextInt(lines.size());
            String old = lines.remove(at);
            switch (old.startsWith("tag") ? 0 : 1 + random.nextInt(4)) {
                case 0 -> lines.add(at, tag(old.substring(4, 5), random));
                case 1 -> lines.add(at, line(random));
                case 2 -> lines.addAll(at, List.of(old, line(random)));
                case 3 -> lines.add(random.nextInt(lines.size() + 1), old);
                default -> {}
            }
        }
        return lines;
    }

    private static String tag(String name, Random random) {
        return MEMBERS.stream()
                .filter(member -> random.nextInt(3) == 0)
                .collect(Collectors.joining(", ", "tag " + name + " = ", random.nextInt(6) == 0 ? " # people" : ""));
    }

    private static String line(Random random) {
        String ports =
                random.nextBoolean() ? "" : " port " + (1 + random.nextInt(3)) + (random.nextBoolean() ? "/tcp" : "");
        return switch (random.nextInt(9)) {
            case 0 -> "";
            case 1 -> "# Note: a comment.";
            case 2 -> "expect " + party(random) + " reaches " + party(random) + ports;
            default -> (random.nextInt(3) == 0 ? "deny " : "allow ") + party(random) + " to " + party(random) + ports;
        };
    }

    private static String party(Random random) {
        List<String> choices = random.nextBoolean() ? MEMBERS : List.of("all", "tag:a", "tag:b");
        return choices.get(random.nextInt(choices.size()));
    }
}
