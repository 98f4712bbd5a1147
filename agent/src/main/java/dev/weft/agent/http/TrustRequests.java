package dev.weft.agent.http;

import dev.weft.agent.http.connection.Times;
import dev.weft.agent.http.json.InviteRequestJson;
import dev.weft.agent.http.json.RecoveryRequestJson;
import dev.weft.agent.http.json.RevocationRequestJson;
import dev.weft.agent.http.json.RoleRequestJson;
import dev.weft.agent.http.view.Views;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Governance.Loss;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.ledger.plan.OldMembers;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.ledger.plan.Revoking;
import dev.weft.program.http.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * Reads the requests for changes of trust. A preview and the change itself both come through here, so they cannot
 * differ.
 */
record TrustRequests(ControlPlane controlPlane) {
    Revoking revocation(RevocationRequestJson request) {
        String node = request.node();
        if (node == null || node.isBlank()) {
            throw Problem.ofField("node", "node is missing: the name or the id of whom to revoke");
        }
        Member target = Views.find(controlPlane.snapshot(), node);
        OptionalLong cut = cut(request, target);
        Readmissions all = Routes.await(controlPlane.readmissions(target.id(), cut));
        return Revoking.of(target, cut, all, Objects.requireNonNullElse(request.restore(), List.of()));
    }

    /** The revocation with which a replacement begins. */
    Revoking replacement(InviteRequestJson request) {
        Revoking revoking = revocation(new RevocationRequestJson(
                RequestException.required("replace", request.replace()),
                request.cut(),
                request.since(),
                request.restore()));
        OldMembers.requireNone(controlPlane.snapshot().view(), revoking.target().id(), request.force());
        return revoking;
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
        return Revoking.cutAt(time, target, Routes.await(controlPlane.ledger()));
    }

    TrustChange.SetRole role(RoleRequestJson request) {
        Snapshot snapshot = controlPlane.snapshot();
        Member target = Views.find(snapshot, RequestException.required("node", request.node()));
        String word = RequestException.required("role", request.role());
        Role role = Role.of(word.toLowerCase(Locale.ROOT))
                .orElseThrow(() -> Problem.ofField("role", "'" + word + "' is not a role: use owner, admin or member"));
        OldMembers.requireNone(snapshot.view(), null, request.force());
        return new TrustChange.SetRole(target.id(), role);
    }

    TrustChange.Recover recovery(RecoveryRequestJson request) {
        String words = Objects.requireNonNullElse(request.phrase(), "");
        return new TrustChange.Recover(
                RequestException.checked("phrase", () -> RecoveryPhrase.parse(words)),
                losses(request, controlPlane.snapshot()));
    }

    /** Who has to follow a recovery is known only from its outcome. */
    void requireUpgraded(View recovered, RecoveryRequestJson request) {
        OldMembers.requireNone(recovered, controlPlane.snapshot().self(), request.force());
    }

    private static List<Loss> losses(RecoveryRequestJson request, Snapshot snapshot) {
        List<String> names = Objects.requireNonNullElse(request.revoke(), List.of());
        String since = request.since();
        Revoking.checkLosses(names.size(), request.cut() != null, since != null);
        Instant time = since == null ? null : Times.parse("since", since);
        return names.stream()
                .map(name -> Views.find(snapshot, RequestException.required("revoke", name))
                        .id())
                .distinct()
                .map(machine -> new Loss(machine, request.cut(), time))
                .toList();
    }
}
