package dev.weft.agent.cli.membership;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.rules.EnforcementReport;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.PreviewJson;
import dev.weft.agent.http.json.PreviewRequestJson;
import dev.weft.agent.http.json.RemovalJson;
import dev.weft.agent.http.json.RevocationJson;
import dev.weft.agent.http.json.RevocationRequestJson;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.ledger.inquiry.Difference.Kind;
import dev.weft.controlplane.ledger.plan.RemovalPlan;
import dev.weft.program.command.CliException;
import dev.weft.program.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Revokes several members and guests with one confirmation. Everything that they have signed so far counts. */
record BulkRevocation(WeftCommand command, Confirmation confirmation, boolean json) {
    private static final String QUESTION = "Revoke these members, for good:";

    /** A preview's words for the absence of a member, a guest and an invite. */
    private static final Set<String> GONE = Set.of("out", "none", "closed");

    /** The output of {@code --json}. */
    record Outcome(@JsonUnwrapped RemovalJson removal, boolean signed) {}

    /** Removes members, guests and the holders of tags, and closes their invites. */
    void named(List<String> typed) {
        MembersJson all = everybody();
        Map<String, NamedNodeJson> members = new LinkedHashMap<>();
        List<String> others = new ArrayList<>();
        for (String word : typed) {
            if (RemovalPlan.isTag(word) || GuestRevocation.find(all, word).isPresent()) {
                others.add(word);
            } else {
                MemberJson member = command.ask(
                        agent -> agent.get("/v1/members/" + command.piece(word, "member"), MemberJson.class));
                members.put(member.id(), node(member));
            }
        }
        // By id, so that a name cannot pass to another machine while the question stands.
        List<String> names =
                Stream.concat(members.keySet().stream(), others.stream()).toList();
        List<NamedNodeJson> named = List.copyOf(members.values());
        Function<AgentClient, PreviewJson> preview =
                agent -> agent.post("/v1/previews/removals", new RemovalJson.Request(names, null), PreviewJson.class);
        if (Confirmation.fetch(command, preview) == null) {
            if (!others.isEmpty()) {
                throw new CliException(
                        "the running agent is of an earlier version, and takes only members here: run 'weft restart'");
            }
            revoke(named, lines(named));
            return;
        } else if (others.stream().anyMatch(RemovalPlan::isTag)) {
            confirmation.requireYes(any -> true, "a tag may stand for more than you expect");
        }
        String question =
                others.isEmpty() ? QUESTION + lines(named) : "Revoke " + String.join(", ", typed) + ", for good.";
        if (confirmation.ask(
                command,
                preview,
                question,
                json ? shown -> confirmation.addTo(new Outcome(foreseen(named, shown), false)) : null)) {
            remove(names);
        }
    }

    private RemovalJson foreseen(List<NamedNodeJson> named, PreviewJson preview) {
        List<String> ids = ids(preview, Kind.MEMBER);
        Stream<NamedNodeJson> selected = everybody().members().stream()
                .filter(member -> ids.contains(member.id()))
                .map(BulkRevocation::node);
        return new RemovalJson(
                Stream.concat(named.stream(), selected).distinct().toList(),
                ids(preview, Kind.GUEST),
                ids(preview, Kind.INVITE),
                preview.notes());
    }

    /** What goes, as opposed to a guest that only loses its gateway, or a member that gets another address. */
    private static List<String> ids(PreviewJson preview, Kind kind) {
        return preview.changes().stream()
                .filter(change -> change.kind().equals(kind.word()) && GONE.contains(change.after()))
                .map(PreviewJson.ChangeJson::id)
                .toList();
    }

    private void remove(List<String> names) {
        PreviewJson preview = Objects.requireNonNull(confirmation.preview());
        List<String> shown = Stream.of(Kind.MEMBER, Kind.GUEST, Kind.INVITE)
                .flatMap(kind -> ids(preview, kind).stream())
                .toList();
        RemovalJson done = command.ask(
                agent -> agent.post("/v1/removals", new RemovalJson.Request(names, shown), RemovalJson.class));
        report(
                done,
                lines(done.members())
                        + Stream.concat(
                                        done.guests().stream().map(guest -> "\n  the guest " + guest),
                                        done.invites().stream().map(invite -> "\n  the invite " + invite))
                                .collect(Collectors.joining()));
    }

    /** Revokes the members that were dead at this time, and still are. */
    void deadBefore(Instant latest) {
        List<MemberJson> members = everybody().members().stream()
                .filter(member -> member.status().equals(MemberStatus.DEAD.word())
                        && Instant.parse(member.since()).isBefore(latest))
                .sorted(Comparator.comparing(MemberJson::name))
                .toList();
        if (members.isEmpty()) {
            command.out()
                    .println(
                            json
                                    ? Json.pretty(new Outcome(only(List.of()), false))
                                    : "No member has been dead for that long.");
            return;
        } else if (confirmation.isUnattended()) {
            // A machine that is cut off sees everybody as dead, so a script has to say that it means the selection.
            throw new CliException("without a terminal, --dead-for needs --yes; --dry-run shows whom it would revoke");
        }
        revoke(
                members.stream().map(BulkRevocation::node).toList(),
                members.stream()
                        .map(member -> lines(List.of(node(member))) + ", dead since " + TimeText.local(member.since()))
                        .collect(Collectors.joining()));
    }

    /** Leaves their invites open. */
    private void revoke(List<NamedNodeJson> members, String list) {
        List<RevocationRequestJson> requests = members.stream()
                .map(member -> new RevocationRequestJson(member.id(), null, null, null))
                .toList();
        if (confirmation.ask(
                command,
                PreviewRequestJson.of(requests),
                QUESTION + list,
                json ? preview -> confirmation.addTo(new Outcome(only(members), false)) : null)) {
            requests.forEach(
                    request -> command.ask(agent -> agent.post("/v1/revocations", request, RevocationJson.class)));
            report(only(members), list);
        }
    }

    private void report(RemovalJson done, String list) {
        EnforcementReport report =
                done.guests().isEmpty() ? EnforcementReport.await(command) : EnforcementReport.awaitAll(command);
        command.out()
                .println(
                        json
                                ? Json.pretty(confirmation.addTo(report.addTo(new Outcome(done, true))))
                                : "Revoked:" + list + "\n" + report.text());
    }

    private MembersJson everybody() {
        return command.ask(agent -> agent.get("/v1/members", MembersJson.class));
    }

    private static RemovalJson only(List<NamedNodeJson> members) {
        return new RemovalJson(members, List.of(), List.of(), List.of());
    }

    private static NamedNodeJson node(MemberJson member) {
        return new NamedNodeJson(member.id(), member.name());
    }

    private static String lines(List<NamedNodeJson> members) {
        return members.stream()
                .map(member -> "\n  " + member.name() + " (" + member.id() + ")")
                .collect(Collectors.joining());
    }
}
