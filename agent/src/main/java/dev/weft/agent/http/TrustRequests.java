package dev.weft.agent.http;

import dev.weft.agent.http.connection.Times;
import dev.weft.agent.http.json.InviteRequestJson;
import dev.weft.agent.http.json.ReadmissionsJson;
import dev.weft.agent.http.json.RecoveryRequestJson;
import dev.weft.agent.http.json.RevocationRequestJson;
import dev.weft.agent.http.json.RoleRequestJson;
import dev.weft.agent.http.view.OwnerNotes;
import dev.weft.agent.http.view.Views;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Governance.Loss;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.program.http.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns requests into changes of trust. A preview and the change itself both come through here, so they cannot differ.
 */
record TrustRequests(ControlPlane controlPlane) {
    private static final int MAX_LOSSES = 100;

    /** @param keptOut what the member has closed after the cut, and the request does not restore */
    record Revoking(Member target, TrustChange.Revoke change, Readmissions keptOut) {
        /** Explains the cut, which a user who gave a time has never heard of. */
        List<String> notes() {
            List<String> notes = new ArrayList<>();
            change.cut()
                    .ifPresent(cut -> notes.add("the cut is entry " + cut + " of " + target.name()
                            + ": what it signed up to there counts, and what it signed later is void"));
            if (keptOut.decisions().contains(ReadmissionsJson.RULES)) {
                notes.add(ReadmissionsJson.RULES_KEPT);
            }
            return notes;
        }
    }

    Revoking revocation(RevocationRequestJson request) {
        String node = request.node();
        if (node == null || node.isBlank()) {
            throw Problem.ofField("node", "node is missing: the name or the id of whom to revoke");
        }
        Member target = Views.find(controlPlane.snapshot(), node);
        OptionalLong cut = cut(request, target);
        Readmissions all = Routes.await(controlPlane.readmissions(target.id(), cut));
        Readmissions restored = named(all, Objects.requireNonNullElse(request.restore(), List.of()), target);
        Map<NodeId, String> members = new HashMap<>(all.members());
        members.keySet().removeAll(restored.members().keySet());
        return new Revoking(
                target,
                new TrustChange.Revoke(target.id(), cut, restored),
                new Readmissions(
                        members,
                        without(all.invites(), restored.invites()),
                        without(all.decisions(), restored.decisions())));
    }

    private static Set<String> without(Set<String> all, Set<String> some) {
        return all.stream().filter(word -> !some.contains(word)).collect(Collectors.toSet());
    }

    /** The revocation with which a replacement begins. */
    Revoking replacement(InviteRequestJson request) {
        Revoking revoking = revocation(new RevocationRequestJson(
                required("replace", request.replace()), request.cut(), request.since(), request.restore()));
        requireUpgraded(
                controlPlane.snapshot().view(),
                member -> !member.id().equals(revoking.target().id()),
                request.force());
        return revoking;
    }

    /** A machine chooses its own name, so a word that could mean two things restores neither. */
    private static Readmissions named(Readmissions all, List<String> words, Member target) {
        Map<NodeId, String> members = new HashMap<>();
        Set<String> invites = new HashSet<>();
        Set<String> decisions = new HashSet<>();
        for (String typed : words) {
            String word = String.valueOf(typed).strip().toLowerCase(Locale.ROOT);
            Map<NodeId, String> meant = new TreeMap<>(all.members());
            if (meant.keySet().stream().anyMatch(id -> id.toString().equals(word))) {
                meant.keySet().removeIf(id -> !id.toString().equals(word));
            } else {
                meant.entrySet()
                        .removeIf(each -> !each.getValue().equals(word)
                                && !each.getKey().shortText().equals(word));
            }
            List<String> invite = all.invites().stream().filter(word::equals).toList();
            // The kind before the colon may be left out.
            List<String> decision = all.decisions().stream()
                    .filter(each -> each.equals(word) || each.endsWith(":" + word))
                    .sorted()
                    .toList();
            int meanings = meant.size() + invite.size() + decision.size();
            if (meanings == 0) {
                List<String> possible = Stream.of(all.members().values(), all.invites(), all.decisions())
                        .flatMap(Collection::stream)
                        .sorted()
                        .toList();
                throw Problem.ofField(
                        "restore",
                        "'" + typed + "' is not among what " + target.name() + " revoked or withdrew after the cut: "
                                + (possible.isEmpty() ? "there is nothing to restore" : String.join(", ", possible)));
            } else if (meanings > 1 && !all.decisions().contains(word)) {
                throw Problem.ofField(
                        "restore",
                        "'" + typed + "' has several meanings; name a machine by its id"
                                + (decision.isEmpty() ? ": " : ", and anything else in full: ")
                                + Stream.concat(meant.keySet().stream().map(NodeId::toString), decision.stream())
                                        .collect(Collectors.joining(", ")));
            } else if (meanings > 1) {
                decisions.add(word);
                continue;
            }
            members.putAll(meant);
            invites.addAll(invite);
            decisions.addAll(decision);
        }
        return new Readmissions(members, invites, decisions);
    }

    private OptionalLong cut(RevocationRequestJson request, Member target) {
        Long cut = request.cut();
        String since = request.since();
        if (cut != null && since != null) {
            throw Problem.ofField("since", "cut and since exclude each other");
        }
        if (cut != null) {
            return OptionalLong.of(cut);
        }
        if (since == null) {
            return OptionalLong.empty();
        }
        Instant time = Times.parse("since", since);
        LedgerCopy ledger = Routes.await(controlPlane.ledger());
        OptionalLong last = Revocation.lastEntryUntil(ledger, target.id(), time);
        if (last.isEmpty()) {
            throw Problem.ofField(
                    "since",
                    target.name() + " had not joined at " + time
                            + ": with a cut of 1 nothing but its admission counts");
        }
        return last;
    }

    /** Refuses a decision on which some members would disagree with the others. */
    static void requireUpgraded(View view, Predicate<Member> among, @Nullable Boolean force) {
        Optional<String> tooOld = OwnerNotes.tooOld(view, among);
        if (tooOld.isPresent() && !Boolean.TRUE.equals(force)) {
            throw new Problem(
                    409,
                    "these members are too old to follow that, and would disagree about who is a member: "
                            + tooOld.get() + ". Upgrade or revoke them first, or insist with --force");
        }
    }

    TrustChange.SetRole role(RoleRequestJson request) {
        Snapshot snapshot = controlPlane.snapshot();
        Member target = Views.find(snapshot, required("node", request.node()));
        String word = required("role", request.role());
        Role role = Role.of(word.toLowerCase(Locale.ROOT))
                .orElseThrow(() -> Problem.ofField("role", "'" + word + "' is not a role: use owner, admin or member"));
        requireUpgraded(snapshot.view(), member -> true, request.force());
        return new TrustChange.SetRole(target.id(), role);
    }

    TrustChange.Recover recovery(RecoveryRequestJson request) {
        String words = Objects.requireNonNullElse(request.phrase(), "");
        return new TrustChange.Recover(
                Routes.checked("phrase", () -> RecoveryPhrase.parse(words)), losses(request, controlPlane.snapshot()));
    }

    /** Who has to follow a recovery is known only from its outcome. */
    void requireUpgraded(View recovered, RecoveryRequestJson request) {
        requireUpgraded(
                recovered, member -> !member.id().equals(controlPlane.snapshot().self()), request.force());
    }

    private static List<Loss> losses(RecoveryRequestJson request, Snapshot snapshot) {
        List<String> names = Objects.requireNonNullElse(request.revoke(), List.of());
        String since = request.since();
        if (names.size() > MAX_LOSSES) {
            throw Problem.ofField(
                    "revoke", "a recovery revokes at most " + MAX_LOSSES + " machines; its owner can revoke more");
        }
        if (request.cut() != null && (names.size() != 1 || since != null)) {
            throw Problem.ofField("cut", "a cut is for a single machine, and excludes 'since'");
        }
        if (since != null && names.isEmpty()) {
            throw Problem.ofField("revoke", "name the machine that was stolen");
        }
        Instant time = since == null ? null : Times.parse("since", since);
        return names.stream()
                .map(name -> Views.find(snapshot, required("revoke", name)).id())
                .distinct()
                .map(machine -> new Loss(machine, request.cut(), time))
                .toList();
    }

    static String required(String field, @Nullable String value) {
        if (value == null || value.isBlank()) {
            throw Problem.ofField(field, field + " is missing");
        }
        return value;
    }
}
