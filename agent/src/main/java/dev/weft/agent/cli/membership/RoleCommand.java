package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.JsonCommand;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.RolesJson;
import dev.weft.agent.http.client.Api;
import dev.weft.controlplane.identity.NodeId;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** Lists the roles. */
@Command(
        name = "role",
        description = "List the owners and admins, or promote or demote a member.",
        subcommands = RoleSetCommand.class,
        footer = {
            "",
            "An owner can revoke members, withdraw any invite, set roles and edit the network's rules. An admin can",
            "invite, and revoke those who joined through it. The founder is the first owner. Owners are listed by",
            "seniority: to revoke or demote one that is listed earlier, an owner needs the recovery phrase.",
            "",
            "Examples:",
            "  weft role",
            "  weft role set node2 owner",
        })
public final class RoleCommand extends JsonCommand {
    @Override
    protected void run() {
        present(ask(Api.roles()), roles -> print(roles, out()));
    }

    static void print(RolesJson roles, PrintWriter out) {
        out.println("owners      " + names(roles.owners()));
        out.println("admins      " + names(roles.admins()));
        out.println("recovery    "
                + (roles.recoverable() ? "by phrase" : "none; on the founder: weft recover --new-phrase"));
    }

    static String names(List<NamedNodeJson> members) {
        return members.isEmpty()
                ? "none"
                : members.stream()
                        .map(member -> member.name() + " (" + member.id().substring(0, NodeId.SHORT_LENGTH) + ")")
                        .collect(Collectors.joining(", "));
    }
}
