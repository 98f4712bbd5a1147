package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.program.command.Remedy;
import java.util.Comparator;
import java.util.List;

/** Leads from a lost machine to {@code weft replace}. */
public final class ReplaceHint {
    private ReplaceHint() {}

    /** The line to paste; none if the member has a successor, or was not meant to last. */
    public static List<String> lines(WeftCommand command, String id, String purpose) {
        List<MemberJson> members = command.ask(Api.members()).members().stream()
                .filter(member -> member.replacedBy() == null)
                .toList();
        // Without another owner, the command asks for the phrase here.
        String machine = members.stream()
                .filter(member ->
                        member.isOwner() && member.isPresent() && !member.id().equals(id))
                .max(Comparator.comparing(MemberJson::self))
                .filter(owner -> !owner.self())
                .map(MemberJson::name)
                .orElse("");
        return members.stream()
                .filter(member -> member.id().equals(id) && !member.self() && member.ephemeralSeconds() == null)
                .flatMap(lost ->
                        command.lines(Remedy.on(machine, purpose, "weft replace " + word(lost, members))).stream())
                .toList();
    }

    /** The line for a member that is being revoked. */
    static List<String> afterRevoking(WeftCommand command, String id) {
        return lines(command, id, "To give its name, addresses and rights to a new machine");
    }

    private static String word(MemberJson lost, List<MemberJson> members) {
        return members.stream()
                                .filter(member -> member.name().equals(lost.name()))
                                .count()
                        == 1
                ? lost.name()
                : lost.id();
    }
}
