package dev.weft.agent.rules;

import dev.weft.agent.reconcile.AccessControl;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Phrases;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.Applied;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.HostLines;
import dev.weft.controlplane.rules.KnownNames;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Party;
import dev.weft.controlplane.rules.RoutedMembers;
import dev.weft.controlplane.rules.Rule;
import dev.weft.controlplane.rules.Rulebook;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says where rules do less, or more, than a reader of their lines would expect. */
final class RuleNotes {
    private static final int MAX_NAMES = 8;

    private final View view;
    private final Rulebook rulebook;
    private final MemberNames names;
    private final KnownNames known;
    private final AccessControl access;

    RuleNotes(View view, Rulebook rulebook, AccessControl access) {
        this.view = view;
        this.rulebook = rulebook;
        this.names = new MemberNames(view);
        this.known = KnownNames.in(view);
        this.access = access;
    }

    /** The warnings about the rules that concern a member: those that bind it, and those about its name. */
    List<String> warningsFor(NodeId member) {
        List<NodeId> above = rulebook.above(member);
        return rulebook.ruleSets().stream()
                .filter(ruleSet -> above.contains(ruleSet.author())
                        || rulebook.namesakes(ruleSet).containsKey(member))
                .flatMap(ruleSet -> warnings(ruleSet).stream())
                .distinct()
                .toList();
    }

    /** What has happened to rules since they were signed, and needs their signer's attention. */
    List<String> warnings(AuthorRules ruleSet) {
        String rules = ruleSet.isSettings() ? "[rules] in weft.toml" : "the rules of " + names.label(ruleSet.signer());
        String where = "on " + (isOwnersOnly(ruleSet) ? "an owner" : names.label(ruleSet.author()));
        String signAgain = where + ", 'weft rules edit'";
        List<String> warnings = new ArrayList<>();
        Optional.ofNullable(ruleSet.signed())
                .flatMap(access::unreadable)
                .ifPresent(reason -> warnings.add("this agent cannot read " + rules + ", so it takes them to deny"
                        + " everything; upgrade Weft (" + reason + ")"));
        List<NodeId> signers = rulebook.of(ruleSet.author()).stream()
                .map(AuthorRules::signer)
                .distinct()
                .toList();
        if (rulebook.of(ruleSet.author()).size() > 1
                && !ruleSet.isSettings()
                && view.rules().stream()
                        .anyMatch(signed ->
                                signed.author().equals(ruleSet.author()) && RulesText.isBeside(signed.text()))) {
            warnings.add(
                    "a revocation has kept the rules of a revoked owner beside the earlier ones, so only what both allow gets"
                            + " in. 'weft rules' shows them; to replace both: on an owner, 'weft rules edit'");
        } else if (!ruleSet.isSettings() && signers.size() > 1) {
            warnings.add(
                    list(signers)
                            + " changed the network's rules at the same time, so only what all their versions allow gets in. 'weft rules' shows them; to merge them: on an owner, 'weft rules edit'");
        } else if (!ruleSet.isSettings() && rulebook.of(ruleSet.author()).size() > 1) {
            warnings.add("several versions of " + rules + " apply at once, so only what all of them allow gets in: that"
                    + " machine was restored or cloned, or a clock is wrong. To replace them all: " + signAgain);
        }
        rulebook.unassignedTags(ruleSet)
                .forEach(tag -> warnings.add(rules + " use the tag '" + tag + "', which nobody"
                        + " has: it grants nothing, and whatever it restricts is restricted for all members"));
        rulebook.namesakes(ruleSet)
                .forEach((namesake, others) -> warnings.add(names.label(namesake)
                        + " has the name of another machine that " + rules + " mention, " + list(others)
                        + (rulebook.unbound(ruleSet).contains(namesake)
                                ? ", but it did not join through the signer, so they do NOT protect it"
                                : ". It has that machine's restrictions and none of its rights until the rules are"
                                        + " signed for it: "
                                        + (others.stream().anyMatch(rulebook::isMember)
                                                ? "if it takes that one's place, revoke the other, and then "
                                                : "")
                                        + where + ", 'weft rules adopt "
                                        + view.member(namesake)
                                                .map(Member::name)
                                                .orElse(names.of(namesake)) + "'")));
        HostLines.moved(ruleSet.file(), known)
                .forEach(host -> warnings.add(rules + " mean " + addresses(host.signed()) + " by '" + host.name()
                        + "', but that name "
                        + (host.now().isEmpty() ? "has been removed" : "stands for " + addresses(host.now()))
                        + ". They do not follow it: "
                        + (host.now().isEmpty()
                                ? "remove the lines about it"
                                : "replace the address and its comment with the name")
                        + " (" + signAgain + ")"));
        return warnings;
    }

    private static String addresses(List<IpPrefix> addresses) {
        return addresses.stream().limit(MAX_NAMES).map(Ranges::text).collect(Collectors.joining(", "));
    }

    /** Whether these are the network's rules, and not the founder alone can edit them. */
    private boolean isOwnersOnly(AuthorRules ruleSet) {
        return rulebook.isOfNetwork(ruleSet) && !view.owners().bySeniority().equals(List.of(ruleSet.author()));
    }

    /** The members that the rules seem to cover as receivers, and do not bind. */
    Optional<String> unbound(AuthorRules ruleSet) {
        List<NodeId> unbound = rulebook.unbound(ruleSet);
        return unbound.isEmpty()
                ? Optional.empty()
                : Optional.of("these rules do not bind " + list(unbound) + ", which did not join through "
                        + names.label(ruleSet.author()) + "; only an owner's rules bind everybody");
    }

    /** Who the former members are, which lines name by their ids since another machine may take the name. */
    Optional<String> formerMembers(AuthorRules ruleSet) {
        List<NodeId> former = ruleSet.file().members().stream()
                .filter(id -> view.member(id)
                        .filter(member -> !MemberNames.isCurrent(member))
                        .isPresent())
                .toList();
        return former.isEmpty()
                ? Optional.empty()
                : Optional.of("the ids in these rules stand for former members: " + list(former));
    }

    /** What the signer should know before signing. */
    List<String> ofDraft(AuthorRules draft) {
        List<String> notes = new ArrayList<>(warnings(draft));
        unbound(draft).ifPresent(notes::add);
        names.editable(draft.file()).lines().stream()
                .flatMap(line -> Stream.ofNullable(line.name()))
                .filter(name -> rulebook.isMember(name.member()))
                .forEach(name -> notes.add(name.name() + " is now called " + names.label(name.member())));
        for (Rule rule : draft.file().rules()) {
            if (rule.allows() && rule.to() instanceof Party.Offering service && !rule.isPinned()) {
                notes.add("line " + rule.line() + " opens whichever port a member announces for the service '"
                        + service.service() + "', even 22; to pin it, add 'port " + portsOf(service) + "'");
            }
            if (rule.to() instanceof Party.Range to
                    && OfferedRoute.in(view).stream()
                            .map(OfferedRoute::offer)
                            .noneMatch(offer -> offer.leadsInto(to.range()))) {
                notes.add("line " + rule.line() + " has no effect yet, because no member offers a route to "
                        + Ranges.text(to.range()) + "; a network with '--as' is named by that range");
            }
        }
        notes.addAll(RoutedMembers.warnings(view, rulebook));
        List<Member> bound = view.members().stream()
                .filter(member -> MemberNames.isCurrent(member)
                        && rulebook.into(member.id()).ruleSets().contains(draft))
                .toList();
        which(bound, member -> Applied.by(member).isPresent() && !Service.couldEnforceRules(member.services()))
                .ifPresent(unable -> notes.add(unable + " cannot filter packets (install nftables there), and would"
                        + " cut off every member that the rules restrict"));
        return notes;
    }

    private String portsOf(Party.Offering wanted) {
        String ports = view.members().stream()
                .filter(MemberNames::isCurrent)
                .flatMap(member -> member.services().stream())
                .filter(service -> service.name().equals(wanted.service()))
                .map(Service::port)
                .distinct()
                .sorted()
                .limit(MAX_NAMES)
                .map(String::valueOf)
                .collect(Collectors.joining(","));
        return ports.isEmpty() ? "NUMBER" : ports;
    }

    /** The matching members, as a list for a message; empty if there are none. */
    Optional<String> which(List<Member> members, Predicate<Member> matches) {
        List<NodeId> found = members.stream().filter(matches).map(Member::id).toList();
        return found.isEmpty() ? Optional.empty() : Optional.of(list(found));
    }

    private String list(Collection<NodeId> members) {
        return Phrases.some(members.stream().map(names::label).sorted().toList(), MAX_NAMES);
    }
}
