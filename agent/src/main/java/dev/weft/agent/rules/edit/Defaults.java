package dev.weft.agent.rules.edit;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.Access;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.Default;
import dev.weft.controlplane.rules.Party;
import dev.weft.controlplane.rules.PortSet;
import dev.weft.controlplane.rules.Rule;
import dev.weft.controlplane.rules.RuleException;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.RulesInForce;
import java.util.Optional;
import java.util.stream.Stream;

/** What a typed text means if it has no default line, and when it must have one. */
final class Defaults {
    private Defaults() {}

    /** The word that lifts the rules is not signed, or the next allow line would leave everything else open. */
    static RuleFile meant(RuleFile typed) {
        return typed.hasRules() ? typed.orByDefault(Default.DENY) : typed.withoutDefault();
    }

    /** @throws RuleException if the lack of that line would lift the rules, or lock somebody out by surprise */
    static void requireClear(RuleFile typed, Versions versions) {
        if (liftsUnasked(typed, versions)) {
            throw new RuleException(
                    0,
                    "it has no allow or deny line, so it would lift the present rules. If you mean that, write the line 'default allow'");
        }
        Optional<Rule> allowing = typed.rules().stream().filter(Rule::allows).findFirst();
        if (allowing.isPresent() && typed.byDefault().isEmpty() && wasLastOpen(versions)) {
            loss(typed, versions).ifPresent(example -> {
                throw new RuleException(
                        allowing.get().line(),
                        "an allow line closes everything that no line allows, which the earlier rules did not: "
                                + example
                                + ". Add the line 'default deny' to accept that, or 'default allow' to leave open the receivers that no allow line names");
            });
        }
    }

    static boolean liftsUnasked(RuleFile file, Versions versions) {
        boolean isBlank = file.statements(NodeId::toString).isEmpty();
        return !file.hasRules()
                && file.byDefault().isEmpty()
                && Stream.concat(versions.inForce().stream().map(AuthorRules::file), versions.lastingFiles())
                        .anyMatch(present -> present.hasRules()
                                || (isBlank
                                        && !present.statements(NodeId::toString).isEmpty()));
    }

    /** Rules that were lifted count too, since a script may switch between files. A trial settles nothing. */
    private static boolean wasLastOpen(Versions versions) {
        Stream<RuleFile> earlier = versions.log().items().stream()
                .filter(item -> !item.isTrial())
                .flatMap(item -> versions.log().file(item).stream());
        return Stream.concat(versions.lastingFiles(), earlier)
                .flatMap(file -> file.byDefault().stream())
                .findFirst()
                .filter(last -> last != Default.DENY)
                .isPresent();
    }

    /** An access that exists, and that the text would take away only because of the default. */
    private static Optional<String> loss(RuleFile typed, Versions versions) {
        Access now = new Access(versions.snapshot.view(), RulesInForce.lasting(versions.snapshot.view()));
        Access open = now.with(new AuthorRules(versions.author, typed, null));
        Access closed = now.with(new AuthorRules(versions.author, meant(typed), null));
        for (Party receiver : closed.receivers().toList()) {
            for (NodeId sender : closed.nodes()) {
                PortSet lost = now.ports(sender, receiver)
                        .intersect(open.ports(sender, receiver))
                        .minus(closed.ports(sender, receiver));
                if (!lost.isEmpty() && !closed.isLocal(sender, receiver)) {
                    return Optional.of(closed.sentence(sender, "would no longer reach", receiver, lost));
                }
            }
        }
        return Optional.empty();
    }
}
