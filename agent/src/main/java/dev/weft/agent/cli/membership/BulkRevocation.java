package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.rules.EnforcementReport;
import dev.weft.agent.cli.text.ConfirmationPrompt;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.RevocationJson;
import dev.weft.agent.http.json.RevocationPreviewJson;
import dev.weft.agent.http.json.RevocationRequestJson;
import dev.weft.agent.os.Clock;
import dev.weft.controlplane.MemberStatus;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Terminal;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Revokes several members with one confirmation. Everything that they have signed so far counts. */
record BulkRevocation(WeftCommand command, boolean dryRun, boolean yes, boolean json) {
    /** The output of {@code --json}. */
    record Outcome(List<NamedNodeJson> members, boolean signed) {}

    /** @param deadFor selects the members instead of the names, unless it is null */
    void run(List<String> names, @Nullable Duration deadFor) {
        List<MemberJson> members = deadFor == null ? named(names) : dead(deadFor);
        // A preview fails for a member that this machine may not revoke, before anything is signed.
        members.forEach(member -> post("/v1/revocations/preview", member, RevocationPreviewJson.class));
        String list = members.stream()
                .map(member -> "  " + member.name() + " (" + member.id() + ")"
                        + (deadFor == null ? "" : ", dead since " + TimeText.local(member.since())) + "\n")
                .collect(Collectors.joining());
        String endingRules = EndingRules.of(
                command, () -> members.stream().map(MemberJson::id).toList());
        boolean signs = !dryRun && !members.isEmpty();
        if (signs) {
            confirm(list + endingRules, deadFor != null);
            members.forEach(member -> post("/v1/revocations", member, RevocationJson.class));
        }
        if (json) {
            command.printJson(new Outcome(
                    members.stream()
                            .map(member -> new NamedNodeJson(member.id(), member.name()))
                            .toList(),
                    signs));
        } else if (members.isEmpty()) {
            command.out().println("No member has been dead for that long.");
        } else {
            command.out()
                    .println((signs ? "Revoked:\n" : "Would revoke:\n")
                            + list
                            + endingRules
                            + (signs ? EnforcementReport.await(command).text() : "Nothing was signed."));
        }
    }

    /** A machine that is cut off sees everybody as dead, so a script has to say that it means the selection. */
    private void confirm(String list, boolean isSelection) {
        if (!yes && Terminal.is(Terminal.INPUT)) {
            ConfirmationPrompt.ask(
                    command.weft().input(), command.err(), "Revoke these members, for good?\n" + list.stripTrailing());
        } else if (!yes && isSelection) {
            throw new CliException("without a terminal, --dead-for needs --yes; --dry-run shows whom it would revoke");
        }
    }

    private <T> T post(String path, MemberJson member, Class<T> answer) {
        return command.ask(agent -> agent.post(path, new RevocationRequestJson(member.id(), null, null, null), answer));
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

    private List<MemberJson> dead(Duration deadFor) {
        Instant latest = Instant.ofEpochSecond(Clock.system().epochSeconds()).minus(deadFor);
        return command.ask(agent -> agent.get("/v1/members", MembersJson.class)).members().stream()
                .filter(member -> member.status().equals(MemberStatus.DEAD.word())
                        && Instant.parse(member.since()).isBefore(latest))
                .sorted(Comparator.comparing(MemberJson::name))
                .toList();
    }
}
