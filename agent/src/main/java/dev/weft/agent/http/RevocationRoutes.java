package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.connection.Times;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.ReadmissionsJson;
import dev.weft.agent.http.json.RevocationJson;
import dev.weft.agent.http.json.RevocationPreviewJson;
import dev.weft.agent.http.json.RevocationRequestJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.Views;
import dev.weft.agent.os.Clock;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.inquiry.Invites;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Revokes a member and reports who else is revoked as a result. */
final class RevocationRoutes {
    private final AgentNode agent;
    private final Clock clock;

    RevocationRoutes(AgentNode agent, Clock clock) {
        this.agent = agent;
        this.clock = clock;
    }

    void register(RoutesConfig routes) {
        routes.post("/v1/revocations", this::revoke);
        routes.post("/v1/revocations/preview", this::preview);
    }

    /** A request with its names resolved. */
    private record Order(Member target, OptionalLong cut, Readmissions keptOut, Readmissions restored) {}

    private void preview(Context context) throws IOException {
        Order order = order(context);
        Answers.json(context, new RevocationPreviewJson(json(order.keptOut()), json(order.restored())));
    }

    private void revoke(Context context) throws IOException {
        Order order = order(context);
        Snapshot before = agent.controlPlane().snapshot();
        Snapshot after = Routes.await(agent.controlPlane()
                .revoke(
                        order.target().id(),
                        order.cut(),
                        order.restored().members().keySet(),
                        order.restored().invites()));
        LedgerCopy ledger = Routes.await(agent.controlPlane().ledger());
        Answers.json(context, json(order, before.view(), after.view(), ledger));
    }

    private Order order(Context context) throws IOException {
        RevocationRequestJson request =
                RequestBody.read(context, RevocationRequestJson.class, AgentServer.MAX_BODY_BYTES);
        String node = request.node();
        if (node == null || node.isBlank()) {
            throw Problem.ofField("node", "node is missing: the name or the id of whom to revoke");
        }
        Member target = Views.find(agent.controlPlane().snapshot(), node);
        OptionalLong cut = cut(request, target);
        Readmissions all = Routes.await(agent.controlPlane().readmissions(target.id(), cut));
        Readmissions restored = named(all, Objects.requireNonNullElse(request.restore(), List.of()), target);
        Map<NodeId, String> members = new HashMap<>(all.members());
        members.keySet().removeAll(restored.members().keySet());
        Set<String> invites = new HashSet<>(all.invites());
        invites.removeAll(restored.invites());
        return new Order(target, cut, new Readmissions(members, invites), restored);
    }

    /** A machine chooses its own name, so a word that could mean two things restores neither. */
    private static Readmissions named(Readmissions all, List<String> words, Member target) {
        Map<NodeId, String> members = new HashMap<>();
        Set<String> invites = new HashSet<>();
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
            boolean isInvite = all.invites().contains(word);
            int meanings = meant.size() + (isInvite ? 1 : 0);
            if (meanings == 0) {
                List<String> possible = Stream.concat(all.members().values().stream(), all.invites().stream())
                        .sorted()
                        .toList();
                throw Problem.ofField(
                        "restore",
                        "'" + typed + "' is not among what " + target.name() + " revoked or withdrew after the cut: "
                                + (possible.isEmpty() ? "there is nothing to restore" : String.join(", ", possible)));
            }
            if (meanings > 1) {
                throw Problem.ofField(
                        "restore",
                        "'" + typed + "' has several meanings; name a machine by its id: "
                                + meant.keySet().stream().map(NodeId::toString).collect(Collectors.joining(", ")));
            }
            members.putAll(meant);
            if (isInvite) {
                invites.add(word);
            }
        }
        return new Readmissions(members, invites);
    }

    private static ReadmissionsJson json(Readmissions some) {
        return new ReadmissionsJson(
                some.members().entrySet().stream()
                        .map(each -> new NamedNodeJson(each.getKey().toString(), each.getValue()))
                        .sorted(Comparator.comparing(NamedNodeJson::name).thenComparing(NamedNodeJson::id))
                        .toList(),
                some.invites().stream().sorted().toList());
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
        LedgerCopy ledger = Routes.await(agent.controlPlane().ledger());
        OptionalLong last = Revocation.lastEntryUntil(ledger, target.id(), time);
        if (last.isEmpty()) {
            throw Problem.ofField(
                    "since",
                    target.name() + " had not joined at " + time
                            + ": with a cut of 1 nothing but its admission counts");
        }
        return last;
    }

    private RevocationJson json(Order order, View before, View after, LedgerCopy ledger) {
        Member target = order.target();
        Revocation revocation = Revocation.of(ledger, target.id())
                .orElseThrow(() -> new Problem(
                        409, target.name() + " is out because whoever invited it was revoked: nothing was changed"));
        List<NamedNodeJson> alsoOut = before.members().stream()
                .filter(member -> after.member(member.id()).isEmpty())
                .map(NamedNodeJson::of)
                .toList();
        List<String> openInvites = Invites.of(ledger, Instant.ofEpochSecond(clock.epochSeconds())).stream()
                .filter(item -> item.state() == Invites.State.OPEN
                        // The invite that it joined with would let it rejoin under another name.
                        && (item.invite().inviterId().equals(target.id())
                                || item.joined().contains(target.id())))
                .map(item -> item.invite().name())
                .toList();
        return new RevocationJson(
                target.id().toString(),
                target.name(),
                revocation.entry().toString(),
                revocation.time().toString(),
                revocation.cut(),
                alsoOut,
                openInvites,
                json(order.keptOut()),
                json(order.restored()));
    }
}
