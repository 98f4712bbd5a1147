package dev.weft.agent.fuzz;

import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.rules.MemberFinder;
import dev.weft.controlplane.rules.OwnRules;
import dev.weft.controlplane.rules.Rule;
import dev.weft.controlplane.rules.RuleException;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.SignedText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads rules as a user writes them, as a member signs them, and as the settings hold them. */
final class RulesInput {
    private static final View VIEW = Samples.snapshot().view();
    private static final String FILE = """
            # servers
            tag admins = node1, node2.weft
            allow tag:admins to node3 port 22,443,8000-8080
            allow all to service:chat # everybody
            deny node2 to all port 53/udp
            """;

    private RulesInput() {}

    static boolean read(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        var unusedEdition = RulesText.edition(text);
        var unusedDigests = RulesText.replaced(text);
        boolean isOwn = OwnRules.fault(text).isEmpty();
        boolean isSigned = attempt(() -> RuleFile.parseSigned(text)).isPresent();
        Optional<RuleFile> written = attempt(() -> written(text));
        written.ifPresent(file -> {
            String signed = SignedText.write(file, VIEW);
            if (!meaning(RuleFile.parseSigned(signed)).equals(meaning(file))) {
                throw new AssertionError("other rules are signed than were written: " + signed);
            }
        });
        return isOwn || isSigned || written.isPresent();
    }

    static List<byte[]> seeds() {
        String signed = SignedText.write(written(FILE), VIEW);
        return Stream.of(
                        FILE,
                        RulesText.withEdition(signed, RulesText.Edition.FIRST),
                        RulesText.replacing(signed, List.of(1L, -1L)),
                        "node1 port 22/tcp,443")
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    private static RuleFile written(String text) {
        return RuleFile.parse(text, MemberFinder.in(VIEW), List.of());
    }

    private static List<Object> meaning(RuleFile file) {
        return List.of(
                file.tags(),
                file.rules().stream()
                        .map((Rule rule) -> rule.text(NodeId::toString))
                        .toList());
    }

    private static Optional<RuleFile> attempt(Supplier<RuleFile> parser) {
        try {
            return Optional.of(parser.get());
        } catch (RuleException e) {
            return Optional.empty();
        }
    }
}
