package dev.weft.agent.decision;

import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.ReadmissionsJson;
import dev.weft.agent.decision.json.RemovalJson;
import dev.weft.agent.decision.json.RevocationJson;
import dev.weft.agent.decision.json.RevocationRequestJson;
import dev.weft.agent.decision.json.TakeBackJson;
import dev.weft.agent.decision.json.Times;
import dev.weft.agent.routing.Statements;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.inquiry.Aftermath;
import dev.weft.controlplane.ledger.plan.GuestPlan;
import dev.weft.controlplane.ledger.plan.RemovalPlan;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.ledger.plan.Revoking;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.KnownNames;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.NameException;
import dev.weft.program.http.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The decisions that put members and guests out, or take back what one of them has decided. */
public record Removals(Signer agent) {

    public Decision revoke(RevocationRequestJson request) {
        Revoking asked = revoking(request);
        List<TrustChange> cut = List.of(asked.change());
        TakeBack back = after(cut, request.since());
        if (back == null) {
            return new Decision(withInvites(cut, asked), signed -> json(asked, List.of(), signed))
                    .revoking(List.of(asked));
        }
        Revoking order = back.asPart(asked);
        return new Decision(withInvites(back.changes(), asked), signed -> json(order, back.notes(), signed))
                .revoking(List.of(order))
                .takingBack(back);
    }

    /** Whoever has the machine may have its tokens. They close last, because a cut voids the later ones for free. */
    static List<TrustChange> withInvites(List<TrustChange> removal, Revoking order) {
        TrustChange withdrawal = new TrustChange.WithdrawAll(
                order.target().id(), order.change().restored().invites());
        return Stream.concat(removal.stream(), Stream.of(withdrawal)).toList();
    }

    /** What follows the removal of machines that were stolen at this time; null without a time. */
    @Nullable
    TakeBack after(List<TrustChange> removal, @Nullable String since) {
        return since == null
                ? null
                : new TakeBack(
                        agent, Origins.removedBy(removal, agent.view()), Times.parseSince(since, agent.now()), removal);
    }

    Revoking revoking(RevocationRequestJson request) {
        String node = request.node();
        Long given = request.cut();
        String since = request.since();
        if (node == null || node.isBlank()) {
            throw Problem.ofField("node", "node is missing: the name or the id of whom to revoke");
        }
        Member target = agent.member(node);
        if (given != null && since != null) {
            throw Problem.ofField("since", "cut and since exclude each other");
        }
        OptionalLong cut = since != null
                ? Revoking.cutAt(Times.parseSince(since, agent.now()), target, agent.ledger())
                : given == null ? OptionalLong.empty() : OptionalLong.of(given);
        Readmissions all = Statements.await(agent.controlPlane().readmissions(target.id(), cut));
        return Revoking.of(target, cut, all, Objects.requireNonNullElse(request.restore(), List.of()));
    }

    private RevocationJson json(Revoking order, List<String> notes, Decision.Signed signed) {
        Member target = order.target();
        LedgerCopy ledger = agent.ledger();
        Revocation revocation = Revocation.of(ledger, target.id())
                .orElseThrow(() -> new Problem(
                        409, target.name() + " is out because whoever invited it was revoked: nothing was changed"));
        return new RevocationJson(
                target.id().toString(),
                target.name(),
                revocation.entry().toString(),
                revocation.time().toString(),
                revocation.cut(),
                alsoOut(target.id(), signed),
                Aftermath.openInvites(target.id(), ledger, agent.now()),
                ReadmissionsJson.of(order.keptOut()),
                ReadmissionsJson.of(order.change().restored()),
                notes,
                agent.rules().state().rules().stream()
                        .filter(rules -> rules.text().contains(target.id().toString()))
                        .flatMap(rules -> rules.notes().stream())
                        .distinct()
                        .toList());
    }

    /** Those that are void now, and those that have got a revocation of their own. */
    private static List<NamedNodeJson> alsoOut(NodeId device, Decision.Signed signed) {
        Set<NodeId> staying = Origins.present(signed.after());
        return signed.before().members().stream()
                .filter(member -> signed.after().member(member.id()).isEmpty()
                        || (!member.id().equals(device)
                                && MemberNames.isCurrent(member)
                                && !staying.contains(member.id())))
                .map(NamedNodeJson::of)
                .toList();
    }

    public Decision remove(RemovalJson.Request request) {
        Snapshot snapshot = agent.snapshot();
        RemovalPlan all = RemovalPlan.of(
                Objects.requireNonNullElse(request.names(), List.of()),
                snapshot.self(),
                agent.ledger(),
                agent.rules().rulebook(snapshot),
                agent.now());
        RemovalPlan removal = Boolean.TRUE.equals(request.keepInvites()) ? all.keepingInvites() : all;
        Optional.ofNullable(request.shown()).ifPresent(removal::requireWithin);
        return new Decision(removal.changes(), signed -> {
                    agent.routing().catchUp();
                    return RemovalJson.of(removal);
                })
                .noting(preview -> removal.notes())
                .despiteExpectations();
    }

    public Decision takeBack(TakeBackJson.Request request) {
        String typed = RequestException.required("device", request.device());
        Instant since = request.since() == null ? Instant.MIN : Times.parseSince(request.since(), agent.now());
        boolean removes = Boolean.TRUE.equals(request.remove());
        Snapshot snapshot = agent.snapshot();
        View view = snapshot.view();
        Origins origins = new Origins(agent.ledger());
        Origins.Device device = removes ? toRemove(typed, origins, view) : origins.find(typed);
        List<TrustChange> removal = Guest.in(view).stream()
                .filter(guest -> removes && guest.value().id().equals(device.id()))
                .flatMap(guest ->
                        new GuestPlan(view, snapshot.self(), agent.now().getEpochSecond()).remove(guest.key()).stream())
                .toList();
        TakeBack back = new TakeBack(agent, Set.of(device.id()), since, removal);
        Decision decision = new Decision(back.changes(), signed -> {
                    agent.routing().catchUp();
                    return new TakeBackJson(device.name(), back.notes(), alsoOut(device.id(), signed));
                })
                .takingBack(back);
        return removes ? decision.despiteExpectations() : decision;
    }

    /**
     * Whom a user means who wants to put somebody out. A present member goes before a guest with its name, and a guest
     * before a former member.
     *
     * @param orRemoved whether a guest counts that is removed already, and is known only by what it has decided
     */
    public Origins.Device find(String typed, boolean orRemoved) {
        View view = agent.view();
        KnownNames names = KnownNames.in(view);
        String word = names.label(typed);
        boolean isMember = view.members().stream()
                .anyMatch(member -> member.id().toString().equals(word)
                        || (member.name().equals(word) && MemberNames.isCurrent(member)));
        for (Fact<Guest> guest : Guest.in(view)) {
            if (!isMember && guest.key().equals(word)) {
                return new Origins.Device(guest.value().id(), word);
            }
        }
        try {
            Member member = agent.member(typed);
            return new Origins.Device(member.id(), member.name());
        } catch (NameException e) {
            if (e.isAmbiguous() || !orRemoved) {
                throw e;
            }
            return toRemove(typed, new Origins(agent.ledger()), view);
        }
    }

    /** A guest, or a device that is in no view any more. A member needs a cut, which only a revocation makes. */
    private static Origins.Device toRemove(String typed, Origins origins, View view) {
        KnownNames names = KnownNames.in(view);
        Origins.Device device;
        if (names.isTaken(names.label(typed)) || origins.called(typed).isEmpty()) {
            KnownNames.Identified known =
                    (KnownNames.Identified) names.find(typed, KnownNames.Identified.class::isInstance);
            device = new Origins.Device(known.id(), known.name());
        } else {
            device = origins.find(typed);
        }
        view.member(device.id()).ifPresent(member -> {
            throw new Problem(
                    409,
                    "'" + typed + "' is the member that is now called " + member.name() + ": revoke it by its id, "
                            + member.id());
        });
        return device;
    }

    public Decision leave(Function<View, Object> answer) {
        return Decision.of(new TrustChange.Leave(), answer)
                .noting(preview ->
                        Aftermath.keyOfLeaver(preview.before()).stream().toList())
                .despiteExpectations();
    }
}
