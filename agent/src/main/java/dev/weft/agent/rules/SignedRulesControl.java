package dev.weft.agent.rules;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Health;
import dev.weft.agent.os.machine.Connection;
import dev.weft.agent.reconcile.AccessControl;
import dev.weft.agent.reconcile.InterfaceStatus;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.routing.RoutingStatus;
import dev.weft.agent.rules.edit.RulesEdit;
import dev.weft.agent.rules.edit.Versions;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.inquiry.RulesLog;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.rules.AccessDifference;
import dev.weft.controlplane.rules.Applied;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.Expectations;
import dev.weft.controlplane.rules.Incoming;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Protocol;
import dev.weft.controlplane.rules.Rulebook;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers queries about the access rules that members have signed. */
public final class SignedRulesControl implements RulesControl {
    /** A longer table shows only what changes. */
    private static final int MAX_WHOLE_ROWS = 50;

    private final ControlPlane controlPlane;
    private final AccessControl access;
    private final Reconciler reconciler;
    private final Health health;

    public SignedRulesControl(ControlPlane controlPlane, Reconciler reconciler, Health health) {
        this.controlPlane = controlPlane;
        this.reconciler = reconciler;
        this.health = health;
        this.access = reconciler.access();
    }

    /** The router that this machine uses for each range, and its exit. */
    private Map<IpPrefix, NodeId> carriers(View view) {
        RoutingStatus routing = reconciler.status().routing();
        Map<IpPrefix, NodeId> carriers = new HashMap<>(routing == null ? Map.of() : routing.carriers());
        Optional.ofNullable(RoutingStatus.exitAmong(reconciler.settings().exit().in(view), routing))
                .ifPresent(exit -> carriers.put(Offer.EXIT.range(), exit));
        return carriers;
    }

    @Override
    public Rulebook rulebook(Snapshot snapshot) {
        return access.rulebook(snapshot);
    }

    @Override
    public RulesJson state() {
        Snapshot snapshot = controlPlane.snapshot();
        MemberNames names = new MemberNames(snapshot.view());
        Rulebook rulebook = access.rulebook(snapshot);
        RuleNotes notes = new RuleNotes(snapshot.view(), rulebook, access);
        String digest = Applied.digest(snapshot.view());
        return new RulesJson(
                rulebook.ruleSets().stream()
                        .filter(ruleSet -> !ruleSet.file().lines().isEmpty())
                        .map(ruleSet -> json(ruleSet, rulebook, snapshot, names, notes))
                        .toList(),
                health.evidence(Code.ENFORCEMENT_FAILED),
                bound(rulebook, snapshot, member -> !enforces(member, snapshot, digest)),
                EnforcementJson.of(snapshot.view()).waiting().stream()
                        .map(EnforcementJson.WaitingJson::id)
                        .toList(),
                RulesLog.name(rulebook.of(Versions.author(snapshot, false))));
    }

    /** Returns warnings about rules and revocations that do not work as their authors expect. */
    public List<String> warnings() {
        Snapshot snapshot = controlPlane.snapshot();
        Rulebook rulebook = access.rulebook(snapshot);
        RuleNotes notes = new RuleNotes(snapshot.view(), rulebook, access);
        List<String> warnings = new ArrayList<>();
        if (snapshot.standing() != Snapshot.Standing.MEMBER) {
            return warnings;
        }
        access.settings().resolve(snapshot).doubts().forEach(doubt -> warnings.add("[rules] in weft.toml: " + doubt));
        notes.which(
                        snapshot.view().members(),
                        member -> !member.id().equals(snapshot.self())
                                && MemberNames.isCurrent(member)
                                && isFailing(member))
                .ifPresent(failing -> warnings.add("these members cannot apply revocations or access rules: " + failing
                        + ". 'weft status' there says why"));
        warnings.addAll(notes.warningsFor(snapshot.self()));
        return warnings;
    }

    /** The expectations that do not hold. */
    public List<String> brokenExpectations() {
        Snapshot snapshot = controlPlane.snapshot();
        Rulebook rulebook = access.rulebook(snapshot);
        // A newcomer does not know all members and routes yet.
        return snapshot.standing() == Snapshot.Standing.MEMBER && Expectations.exist(rulebook, snapshot.self())
                ? new Expectations(snapshot.view(), rulebook, snapshot.self(), List.of())
                        .breaches().stream()
                                .map(breach -> "an expectation of the rules does not hold, " + breach.message())
                                .toList()
                : List.of();
    }

    private static boolean isFailing(Member member) {
        return Applied.by(member).filter(Applied::isFailing).isPresent();
    }

    private RulesJson.SignedJson json(
            AuthorRules ruleSet, Rulebook rulebook, Snapshot snapshot, MemberNames names, RuleNotes notes) {
        SignedRules signed = ruleSet.signed();
        long left = signed != null && signed.isTrial() ? access.millisLeft(signed) : 0;
        return new RulesJson.SignedJson(
                ruleSet.signer().toString(),
                names.of(ruleSet.signer()),
                entry(signed),
                since(signed),
                (left + 999) / 1_000,
                snapshot.view().members().stream()
                        .filter(MemberNames::isCurrent)
                        .filter(member -> rulebook.into(member.id()).ruleSets().contains(ruleSet))
                        .map(member -> names.of(member.id()))
                        .sorted()
                        .toList(),
                names.write(ruleSet.file()),
                ruleSet.author().equals(ruleSet.isSettings() ? snapshot.self() : Versions.author(snapshot, false)),
                rulebook.isOfNetwork(ruleSet),
                Stream.of(
                                notes.warnings(ruleSet).stream(),
                                notes.unbound(ruleSet).stream(),
                                notes.formerMembers(ruleSet).stream())
                        .flatMap(some -> some)
                        .toList());
    }

    static String entry(@Nullable SignedRules signed) {
        return signed == null ? "" : signed.entry().toString();
    }

    static String since(@Nullable SignedRules signed) {
        return signed == null
                ? ""
                : signed.since().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Whether the member says that it enforces rules, and, if it says which, the present ones. */
    private boolean enforces(Member member, Snapshot snapshot, String digest) {
        return member.id().equals(snapshot.self())
                ? reconciler.status().rules() == InterfaceStatus.Rules.ENFORCED
                : Service.enforcesRules(member.services())
                        && Applied.by(member)
                                .map(applied -> applied.decisions().equals(digest))
                                .orElse(true);
    }

    /** The names of the matching members that answer and that rules bind. */
    private static List<String> bound(Rulebook rulebook, Snapshot snapshot, Predicate<Member> matches) {
        MemberNames names = new MemberNames(snapshot.view());
        return snapshot.view().members().stream()
                .filter(member -> MemberNames.isCurrent(member) && member.status() != MemberStatus.DEAD)
                .filter(matches)
                .filter(member -> !rulebook.into(member.id()).isFree())
                .map(member -> names.of(member.id()))
                .sorted()
                .toList();
    }

    @Override
    public RulesCheckJson check(RulesRequestJson request) {
        Snapshot snapshot = controlPlane.snapshot();
        View view = snapshot.view();
        Rulebook now = access.rulebook(snapshot);
        Versions versions = versions(controlPlane, snapshot, request.own());
        RulesEdit edit = request.edit(versions);
        AuthorRules draft = edit.draft();
        Rulebook then = now.with(draft);
        Incoming own = then.into(snapshot.self());
        MemberNames names = new MemberNames(view);
        Instant time = Instant.ofEpochSecond(access.epochSeconds());
        AccessDifference matrix = edit.difference(time);
        List<AccessDifference.Row> all = matrix.rows();
        List<RulesCheckJson.RowJson> rows = all.stream()
                .filter(row -> all.size() <= MAX_WHOLE_ROWS || row.gains() || row.loses())
                .map(row -> new RulesCheckJson.RowJson(row.to(), row.from(), row.others(), row.ports(), row.before()))
                .toList();
        return new RulesCheckJson(
                rows,
                all.size() - rows.size(),
                List.of(),
                access.connections(view).stream()
                        .filter(Connection::isIncoming)
                        .flatMap(connection -> view.members().stream()
                                .filter(member -> member.hasAddress(connection.remote()))
                                .filter(member -> !own.from(member.id()).contains(Protocol.TCP, connection.localPort()))
                                .map(member -> names.of(member.id()) + " to " + names.of(snapshot.self()) + " port "
                                        + connection.localPort()))
                        .distinct()
                        .sorted()
                        .toList(),
                Stream.concat(new RuleNotes(view, then, access).ofDraft(draft).stream(), matrix.givenTwice().stream())
                        .toList(),
                matrix.changes().stream().map(RulesCheckJson.ChangeJson::of).toList(),
                List.of(),
                versions.name(),
                edit.changesAnything(),
                edit.isStale(),
                edit.warnings(),
                edit.breaches(time).stream()
                        .map(breach -> new RulesCheckJson.FaultJson(
                                breach.line(), "'" + breach.text() + "' fails: " + breach.example()))
                        .toList(),
                edit.refusal().orElse(""));
    }

    @Override
    public AccessJson explain(String from, String to, int port, @Nullable Protocol protocol) {
        Snapshot snapshot = controlPlane.snapshot();
        return new AccessExplanation(
                        snapshot,
                        access.rulebook(snapshot),
                        from,
                        to,
                        carriers(snapshot.view()),
                        reconciler.status().routing(),
                        access.epochSeconds())
                .of(port, protocol);
    }
}
