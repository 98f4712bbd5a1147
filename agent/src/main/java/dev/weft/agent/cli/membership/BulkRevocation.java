package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.rules.EnforcementReport;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.PreviewRequestJson;
import dev.weft.agent.http.json.RevocationJson;
import dev.weft.agent.http.json.RevocationRequestJson;
import dev.weft.controlplane.MemberStatus;
import dev.weft.program.command.CliException;
import dev.weft.program.json.Json;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Revokes several members with one confirmation. Everything that they have signed so far counts. */
record BulkRevocation(WeftCommand command, Confirmation confirmation, boolean json) {
    /** The output of {@code --json}. */
    record Outcome(List<NamedNodeJson> members, boolean signed) {}

    /** @param deadBefore selects the members instead of the names, unless it is null */
    void run(List<String> names, @Nullable Instant deadBefore) {
        List<MemberJson> members = deadBefore == null ? named(names) : dead(deadBefore);
        List<NamedNodeJson> named = members.stream()
                .map(member -> new NamedNodeJson(member.id(), member.name()))
                .toList();
        if (members.isEmpty()) {
            command.out()
                    .println(json ? Json.pretty(new Outcome(named, false)) : "No member has been dead for that long.");
            return;
        } else if (deadBefore != null && confirmation.isUnattended()) {
            // A machine that is cut off sees everybody as dead, so a script has to say that it means the selection.
            throw new CliException("without a terminal, --dead-for needs --yes; --dry-run shows whom it would revoke");
        }
        String list = members.stream()
                .map(member -> "\n  " + member.name() + " (" + member.id() + ")"
                        + (deadBefore == null ? "" : ", dead since " + TimeText.local(member.since())))
                .collect(Collectors.joining());
        List<RevocationRequestJson> requests = members.stream()
                .map(member -> new RevocationRequestJson(member.id(), null, null, null))
                .toList();
        if (confirmation.ask(
                command,
                PreviewRequestJson.of(requests),
                "Revoke these members, for good:" + list,
                json ? preview -> confirmation.addTo(new Outcome(named, false)) : null)) {
            requests.forEach(
                    request -> command.ask(agent -> agent.post("/v1/revocations", request, RevocationJson.class)));
            EnforcementReport report = EnforcementReport.await(command);
            command.out()
                    .println(
                            json
                                    ? Json.pretty(confirmation.addTo(report.addTo(new Outcome(named, true))))
                                    : "Revoked:" + list + "\n" + report.text());
        }
    }

    private List<MemberJson> named(List<String> names) {
        Map<String, MemberJson> byId = new LinkedHashMap<>();
        for (String name : names) {
            MemberJson member =
                    command.ask(agent -> agent.get("/v1/members/" + command.piece(name, "member"), MemberJson.class));
            byId.put(member.id(), member);
        }
        return List.copyOf(byId.values());
    }

    private List<MemberJson> dead(Instant latest) {
        return command.ask(agent -> agent.get("/v1/members", MembersJson.class)).members().stream()
                .filter(member -> member.status().equals(MemberStatus.DEAD.word())
                        && Instant.parse(member.since()).isBefore(latest))
                .sorted(Comparator.comparing(MemberJson::name))
                .toList();
    }
}
