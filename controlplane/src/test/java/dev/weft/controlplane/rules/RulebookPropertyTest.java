package dev.weft.controlplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What holds for all trees of admissions and all rules. */
@Tag("slow")
class RulebookPropertyTest {
    private static final int WORLDS = 300;
    private static final int MEMBERS = 9;

    @Test
    void lowerAuthorCannotOpenPortsThatAHigherOneClosed() {
        int narrowed = 0;
        for (long seed = 1; seed <= WORLDS; seed++) {
            Tree tree = world(new Random(seed));
            Rulebook all = tree.rulebook();
            for (Member receiver : tree.members) {
                List<NodeId> above = all.above(receiver.id());
                for (int i = 0; i < above.size(); i++) {
                    Set<NodeId> high = new HashSet<>(above.subList(i, above.size()));
                    Rulebook higher = new Rulebook(
                            tree.view(),
                            tree.ruleSets.stream()
                                    .filter(word -> high.contains(word.author()))
                                    .toList());
                    for (Member sender : tree.members) {
                        PortSet open = all.into(receiver.id()).from(sender.id());
                        PortSet openAbove = higher.into(receiver.id()).from(sender.id());
                        assertThat(open.minus(openAbove).isEmpty())
                                .as("seed %s, %s to %s", seed, sender.name(), receiver.name())
                                .isTrue();
                        narrowed += open.equals(openAbove) ? 0 : 1;
                    }
                }
            }
        }
        assertThat(narrowed).as("lower authors close further ports").isGreaterThan(1_000);
    }

    @Test
    void orderOfRuleSetsAndMembersDoesNotMatter() {
        for (long seed = 1; seed <= WORLDS; seed++) {
            Random random = new Random(seed);
            Tree tree = world(random);
            List<String> before = matrix(tree);
            List<Member> shuffled = new ArrayList<>(tree.members);
            Collections.shuffle(shuffled, random);
            tree.members.clear();
            tree.members.addAll(shuffled);
            Collections.shuffle(tree.ruleSets, random);
            assertThat(matrix(tree)).as("seed %s", seed).isEqualTo(before);
        }
    }

    @Test
    void aReasonIsGivenForEveryVerdict() {
        for (long seed = 1; seed <= WORLDS; seed++) {
            Random random = new Random(seed);
            Tree tree = world(random);
            Member sender = tree.members.get(random.nextInt(MEMBERS));
            Member receiver = tree.members.get(random.nextInt(MEMBERS));
            int port = 1 + random.nextInt(6);
            Incoming incoming = tree.rulebook().into(receiver.id());
            assertThat(incoming.why(sender.id(), Protocol.TCP, port).stream().allMatch(Incoming.Reason::allows))
                    .as("seed %s", seed)
                    .isEqualTo(incoming.from(sender.id()).contains(Protocol.TCP, port));
        }
    }

    /** Of members whose names do not change with their order. */
    private static List<String> matrix(Tree tree) {
        List<String> matrix = new ArrayList<>();
        for (int from = 0; from < MEMBERS; from++) {
            for (int to = 0; to < MEMBERS; to++) {
                matrix.add(tree.ports("n" + from, "n" + to));
            }
        }
        return matrix;
    }

    private static Tree world(Random random) {
        Tree tree = new Tree().add("n0", null);
        for (int i = 1; i < MEMBERS; i++) {
            tree.add("n" + i, "n" + random.nextInt(i), Tree.service("s" + random.nextInt(2), 1 + random.nextInt(6)));
        }
        for (int author = 0; author < MEMBERS; author++) {
            if (random.nextInt(3) > 0) {
                tree.says("n" + author, lines(random));
            }
        }
        return tree;
    }

    private static String[] lines(Random random) {
        List<String> lines = new ArrayList<>(List.of(
                "tag t0 = n" + random.nextInt(MEMBERS) + " n" + random.nextInt(MEMBERS),
                "tag t1 = n" + random.nextInt(MEMBERS),
                "allow n0 to n" + random.nextInt(MEMBERS)));
        for (int i = random.nextInt(4); i > 0; i--) {
            int first = 1 + random.nextInt(6);
            String to = party(random, true);
            String ports = to.startsWith("service") || random.nextBoolean()
                    ? ""
                    : " port " + first + "-" + (first + random.nextInt(3));
            lines.add((random.nextInt(3) == 0 ? "deny " : "allow ") + party(random, false) + " to " + to + ports);
        }
        return lines.toArray(String[]::new);
    }

    private static String party(Random random, boolean receives) {
        return switch (random.nextInt(receives ? 5 : 4)) {
            case 0 -> "all";
            case 1 -> "tag:t" + random.nextInt(2);
            case 2, 3 -> "n" + random.nextInt(MEMBERS);
            default -> "service:s" + random.nextInt(2);
        };
    }
}
