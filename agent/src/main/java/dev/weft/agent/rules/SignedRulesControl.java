package dev.weft.agent.rules;

import dev.weft.agent.os.machine.Connection;
import dev.weft.agent.reconcile.AccessControl;
import dev.weft.agent.rules.AccessJson.ReasonJson;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.Incoming;
import dev.weft.controlplane.rules.MemberFinder;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.PortSet;
import dev.weft.controlplane.rules.Rule;
import dev.weft.controlplane.rules.RuleException;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.Rulebook;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers queries about the access rules that members have signed, and signs this machine's rules. */
public final class SignedRulesControl implements RulesControl {
    private static final long SIGN_WITHIN_SECONDS = 15;

    private final ControlPlane controlPlane;
    private final AccessControl access;

    public SignedRulesControl(ControlPlane controlPlane, AccessControl access) {
        this.controlPlane = controlPlane;
        this.access = access;
    }

    @Override
    public RulesJson state() {
        Snapshot snapshot = controlPlane.snapshot();
        View view = snapshot.view();
        MemberNames names = new MemberNames(view);
        Rulebook rulebook = access.rulebook(view);
        // Rules from this machine's settings are unsigned and exist only locally.
        Stream<AuthorRules> settings =
                rulebook.into(snapshot.self()).words().stream().filter(word -> word.signed() == null);
        return new RulesJson(
                Stream.concat(settings, rulebook.words().stream())
                        .filter(word -> !word.file().lines().isEmpty())
                        .map(word -> json(word, rulebook, view, names))
                        .toList(),
                access.trouble(),
                open(rulebook, snapshot, names));
    }

    /** Returns warnings about rules that are not enforced. */
    public List<String> warnings() {
        Snapshot snapshot = controlPlane.snapshot();
        MemberNames names = new MemberNames(snapshot.view());
        // A member that is able to enforce the rules will do so shortly.
        List<String> others = open(access.rulebook(snapshot.view()), snapshot, names, true, Service::couldEnforceRules);
        List<String> warnings = new ArrayList<>();
        access.own().unclear(snapshot.view()).forEach(unclear -> warnings.add("[rules] in weft.toml: " + unclear));
        if (!access.trouble().isEmpty()) {
            warnings.add(access.trouble());
        }
        if (!others.isEmpty()) {
            warnings.add("these members do not enforce the access rules that bind them: " + String.join(", ", others)
                    + ". Their agent is older, or nftables is missing there");
        }
        return warnings;
    }

    private RulesJson.SignedJson json(AuthorRules word, Rulebook rulebook, View view, MemberNames names) {
        SignedRules signed = word.signed();
        long left = signed != null && signed.isTrial()
                ? access.inForce().millisLeft(signed, access.wallMillis(), access.monotonicMillis())
                : 0;
        return new RulesJson.SignedJson(
                word.author().toString(),
                names.of(word.author()),
                entry(signed),
                since(signed),
                (left + 999) / 1_000,
                view.members().stream()
                        .filter(SignedRulesControl::isMember)
                        .filter(member -> rulebook.into(member.id()).words().contains(word))
                        .map(member -> names.of(member.id()))
                        .sorted()
                        .toList(),
                word.file().write(names::of));
    }

    private static String entry(@Nullable SignedRules signed) {
        return signed == null ? "" : signed.entry().toString();
    }

    private static String since(@Nullable SignedRules signed) {
        return signed == null
                ? ""
                : signed.since().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static boolean isMember(Member member) {
        return member.status() != MemberStatus.LEFT && member.status() != MemberStatus.REVOKED;
    }

    private List<String> open(Rulebook rulebook, Snapshot snapshot, MemberNames names) {
        return open(rulebook, snapshot, names, access.state() == AccessControl.State.ENFORCED, Service::enforcesRules);
    }

    /**
     * Returns the members that are bound by rules but do not enforce them.
     *
     * @param enforces whether this machine enforces them
     * @param others tests whether another member enforces them, given its services
     */
    private static List<String> open(
            Rulebook rulebook,
            Snapshot snapshot,
            MemberNames names,
            boolean enforces,
            Predicate<List<Service>> others) {
        return snapshot.view().members().stream()
                .filter(member -> isMember(member) && member.status() != MemberStatus.DEAD)
                .filter(member -> !rulebook.into(member.id()).isFree())
                .filter(member -> member.id().equals(snapshot.self()) ? !enforces : !others.test(member.services()))
                .map(member -> names.of(member.id()))
                .sorted()
                .toList();
    }

    @Override
    public RulesCheckJson check(RulesRequestJson request) {
        Snapshot snapshot = controlPlane.snapshot();
        View view = snapshot.view();
        Rulebook now = access.rulebook(view);
        Rulebook then = now.with(new AuthorRules(snapshot.self(), read(request, snapshot, now), null));
        Incoming own = then.into(snapshot.self());
        MemberNames names = new MemberNames(view);
        return new RulesCheckJson(
                new AccessMatrix(view, now, then, names).rows(),
                open(then, snapshot, names, access.isPossible(), Service::couldEnforceRules),
                access.connections(view).stream()
                        .filter(Connection::isIncoming)
                        .flatMap(connection -> view.members().stream()
                                .filter(member -> connection.remote().equals(member.meshIp4())
                                        || connection.remote().equals(member.meshIp6()))
                                .filter(member -> !own.from(member.id()).contains(connection.localPort()))
                                .map(member -> names.of(member.id()) + " to " + names.of(snapshot.self()) + " port "
                                        + connection.localPort()))
                        .distinct()
                        .sorted()
                        .toList());
    }

    private static RuleFile read(RulesRequestJson request, Snapshot snapshot, Rulebook rulebook) {
        MemberNames names = new MemberNames(snapshot.view());
        try {
            RuleFile file = RuleFile.parse(
                    Objects.requireNonNullElse(request.text(), ""),
                    MemberFinder.in(snapshot.view()),
                    rulebook.tagsAbove(snapshot.self()));
            rulebook.requireBound(file, snapshot.self(), names::of);
            return file;
        } catch (RuleException e) {
            throw new IllegalArgumentException(e.in(Objects.requireNonNullElse(request.file(), "rules")), e);
        }
    }

    @Override
    public RulesJson apply(RulesRequestJson request) {
        Snapshot snapshot = controlPlane.snapshot();
        RuleFile file = read(request, snapshot, access.rulebook(snapshot.view()));
        sign(file, request.trialSeconds() == null ? 0 : request.trialSeconds());
        return state();
    }

    private void sign(RuleFile file, long trialSeconds) {
        try {
            Snapshot unused = controlPlane
                    .signRules(file.write(NodeId::toString), trialSeconds * 1_000)
                    .orTimeout(SIGN_WITHIN_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    @Override
    public RulesJson keep() {
        Snapshot snapshot = controlPlane.snapshot();
        AuthorRules own = access.rulebook(snapshot.view())
                .of(snapshot.self())
                .filter(word -> word.signed() != null && word.signed().isTrial())
                .orElseThrow(
                        () -> new ControlPlaneException("no rules of this machine are on trial now; a trial that is"
                                + " over leaves nothing: apply them again"));
        sign(own.file(), 0);
        return state();
    }

    @Override
    public AccessJson explain(String from, String to, int port) {
        View view = controlPlane.snapshot().view();
        MemberNames names = new MemberNames(view);
        NodeId sender = MemberFinder.in(view).find(from.toLowerCase(Locale.ROOT));
        NodeId receiver = MemberFinder.in(view).find(to.toLowerCase(Locale.ROOT));
        Incoming incoming = access.rulebook(view).into(receiver);
        PortSet open = incoming.from(sender);
        // A query without a port means any port, so the first open port provides the explanation.
        int asked = port > 0 ? port : open.isEmpty() ? 1 : open.ranges().get(0).first();
        boolean allowed = port > 0 ? open.contains(port) : !open.isEmpty();
        List<ReasonJson> reasons = incoming.why(sender, asked).stream()
                .map(reason -> json(reason, names))
                .toList();
        return new AccessJson(
                names.of(sender),
                names.of(receiver),
                port,
                allowed,
                AccessMatrix.text(open),
                reasons,
                wayOut(incoming, sender, asked, allowed, names, port > 0 ? " port " + port : ""));
    }

    private static ReasonJson json(Incoming.Reason reason, MemberNames names) {
        SignedRules signed = reason.word().signed();
        Rule rule = reason.rule();
        return new ReasonJson(
                names.of(reason.word().author()),
                entry(signed),
                since(signed),
                reason.allows(),
                rule == null ? 0 : rule.line(),
                rule != null ? rule.text(names::of) : reason.allows() ? "no line denies it" : "no line allows it");
    }

    private static String wayOut(
            Incoming incoming, NodeId sender, int port, boolean allowed, MemberNames names, String onPort) {
        if (allowed) {
            return "sign: deny " + names.of(sender) + " to " + names.of(incoming.receiver());
        }
        Incoming.Reason first = incoming.why(sender, port).stream()
                .filter(reason -> !reason.allows())
                .findFirst()
                .orElseThrow();
        String author = names.of(first.word().author());
        Rule rule = first.rule();
        if (first.word().signed() == null) {
            return "change [rules] in weft.toml of " + author;
        }
        return rule != null
                ? "take line " + rule.line() + " out of the rules of " + author
                : "add to the rules of " + author + ": allow " + names.of(sender) + " to "
                        + names.of(incoming.receiver()) + onPort;
    }
}
