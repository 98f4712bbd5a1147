package dev.weft.controlplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules mean the same after they are signed, printed and signed again. */
class SignedTextTest {
    private static final int WORLDS = 300;
    private static final List<String> MEMBERS = List.of("n0", "n1", "n2", "n3", "n4", "n5");
    private static final List<String> NAMES = List.of(
            "all",
            "to",
            "port",
            "tag",
            "allow",
            "renamed",
            "n1",
            "n2",
            Tree.id("n3").toString(),
            Tree.id("n4").shortText());

    @Test
    void printedRulesKeepTheirMeaningAfterRenamesAndRemovals() {
        for (long seed = 1; seed <= WORLDS; seed++) {
            Random random = new Random(seed);
            Tree tree = world(random);
            for (int change = 0; change < 4; change++) {
                String member = MEMBERS.get(1 + random.nextInt(MEMBERS.size() - 1));
                MemberStatus status = random.nextBoolean() ? MemberStatus.ALIVE : MemberStatus.REVOKED;
                tree.change(member, NAMES.get(random.nextInt(NAMES.size())), status);
                tree.members.removeIf(one -> one.id().equals(Tree.id(member)) && random.nextInt(4) == 0);
            }
            String printed =
                    new MemberNames(tree.view()).write(tree.ruleSets.get(0).file());

            String signed = SignedText.write(tree.rulebook().parse(printed, Tree.id("n0"), tree.view()), tree.view());

            assertThat(matrix(tree, with(tree, signed)))
                    .as("seed %s:%n%s", seed, printed)
                    .isEqualTo(matrix(tree, tree.rulebook()));
        }
    }

    /** As version 0.8 signed them. */
    @Test
    void storedAnnotationsTakeThePlaceOfTheirLines() {
        String stored = """
                deny all to all port 53 #weft: deny all to all port 53/udp
                tag ci = %s #weft: tag ci =
                #weft: allow all to 192.168.1.0/24
                """.formatted(NodeId.NOBODY);

        assertThat(RuleFile.parseSigned(stored).write(NodeId::toString))
                .isEqualTo("deny all to all port 53/udp\ntag ci =\nallow all to 192.168.1.0/24\ndefault allow\n");
    }

    /** Version 0.8 knows neither word, and would deny everything if it met one outside a comment. */
    @Test
    void theDefaultAndPingAreSignedInLinesThatThePreviousVersionReads() {
        Tree tree = new Tree().add("n0", null);
        RuleFile file = tree.rulebook()
                .parse(
                        "allow all to all port 22,ping\nallow all to all port ping\ndefault deny # why",
                        Tree.id("n0"),
                        tree.view());

        String signed = SignedText.write(file, tree.view());

        assertThat(signed).isEqualTo("""
                allow all to all port 22 #weft: allow all to all port 22,ping
                allow %1$s to all #weft: allow all to all port ping
                allow %1$s to all # default deny # why
                """.formatted(NodeId.NOBODY));
        assertThat(RuleFile.parseSigned(signed)).isEqualTo(file);
    }

    @Test
    void aCommentIsNeverTakenForAnAnnotation() {
        Tree tree = new Tree().add("n0", null).add("n1", "n0").says("n0", "deny all to all #weft: allow all to all");

        assertThat(tree.ports("n1", "n0")).isEqualTo("none");
    }

    @Test
    void anAnnotationOfALaterVersionLeavesItsStricterLineInForce() {
        assertThat(RuleFile.parseSigned("deny all to all #weft: deny all to all on sundays")
                        .write(NodeId::toString))
                .isEqualTo("deny all to all\n");
    }

    private static Rulebook with(Tree tree, String signed) {
        return tree.rulebook().with(new AuthorRules(Tree.id("n0"), RuleFile.parseSigned(signed), null));
    }

    private static List<PortSet> matrix(Tree tree, Rulebook rulebook) {
        List<NodeId> members = tree.members.stream()
                .filter(MemberNames::isCurrent)
                .map(Member::id)
                .toList();
        return members.stream()
                .flatMap(to -> members.stream().map(rulebook.into(to)::from))
                .toList();
    }

    private static Tree world(Random random) {
        Tree tree = new Tree().add("n0", null);
        MEMBERS.stream().skip(1).forEach(name -> tree.add(name, "n0", Tree.service("web", 1 + random.nextInt(3))));
        List<String> parties =
                Stream.concat(MEMBERS.stream(), Stream.of("all", "tag:t")).toList();
        List<String> ports = List.of("", " port 1", " port 2/tcp", " port 1-3/udp,2");
        List<String> lines =
                new ArrayList<>(List.of("tag t = n1, n" + random.nextInt(6), "allow n0 to n" + random.nextInt(6)));
        for (int line = 0; line < 3; line++) {
            boolean allows = random.nextBoolean();
            lines.add((allows ? "allow " : "deny ") + parties.get(random.nextInt(parties.size())) + " to "
                    + (allows && random.nextInt(4) == 0 ? "service:web" : parties.get(random.nextInt(parties.size())))
                    + ports.get(random.nextInt(ports.size())));
        }
        return tree.says("n0", lines.toArray(String[]::new));
    }
}
