package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Closing;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.EntryText;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.ledger.trust.Act;
import dev.weft.controlplane.ledger.trust.PublishedFacts.Slot;
import dev.weft.controlplane.rules.RuleException;
import dev.weft.controlplane.rules.RuleFile;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells which closings have lost their force by a removal whose preview could not show them, and how to repeat each.
 */
final class LiftedClosings {
    private LiftedClosings() {}

    static Stream<String> of(Ledger ledger, Predicate<Entry> isRecent, Function<NodeId, String> names) {
        return ledger.reviews().cases().stream()
                .filter(each -> ledger.rights().may(ledger.self(), Act.revoke(each.target())))
                .flatMap(each -> each.reported().stream()
                        .filter(item -> isRecent.test(Objects.requireNonNull(item.report())))
                        .flatMap(item -> Stream.ofNullable(item.remedy())
                                .map(remedy -> names.apply(item.closing().last().author()) + " "
                                        + deed(item.closing(), remedy, ledger, names)
                                        + ", which no longer counts. Whoever removed " + names.apply(each.target())
                                        + " had not heard of it. If it should hold: "
                                        + command(remedy, item.closing()))));
    }

    private static String deed(Closing closing, Closing.Remedy remedy, Ledger ledger, Function<NodeId, String> names) {
        if (!(remedy instanceof Closing.Rules(String text))) {
            return new EntryText(names).of(EventCodec.decode(closing.last()));
        }
        try {
            RuleFile present = RuleFile.parseSigned(
                    ledger.networkRules().stream().findFirst().orElse(""));
            return "changed the rules (it " + RulesLog.summary(present, RuleFile.parseSigned(text), names) + ")";
        } catch (RuleException unreadable) {
            return "changed the rules";
        }
    }

    private static String command(Closing.Remedy remedy, Closing closing) {
        return switch (remedy) {
            case Closing.Revoke(NodeId member, var _) -> "weft revoke " + member;
            case Closing.Demote(NodeId member, Role role) -> "weft role set " + member + " " + role.word();
            case Closing.Withdraw(Invite invite, var _) -> "weft invite withdraw " + invite.name();
            case Closing.Rules _ -> "weft rules edit";
            case Closing.State(Slot slot, var _, var _) ->
                removal(FactKind.of((Event.Stated) EventCodec.decode(closing.last())), slot.key());
        };
    }

    /** A key may be a thief's, so only a plain one goes into a command. */
    private static String removal(FactKind kind, String key) {
        return switch (key.matches("[0-9a-z][0-9a-z.:/ -]*|\\.") ? kind : FactKind.UNKNOWN) {
            case GUEST -> "weft guest remove " + key;
            case NAME, ALIAS -> "weft name remove " + key;
            case DNS -> "weft dns remove " + key;
            case DOMAIN -> "weft domain remove";
            case RENDEZVOUS -> "weft rendezvous off";
            case APPROVAL ->
                key.endsWith(" exit") ? "weft exit remove " + key.replace(" exit", "") : "weft route remove " + key;
            default -> "weft ledger --topic " + kind.topic().word();
        };
    }
}
