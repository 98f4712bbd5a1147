package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.rules.EnforcementReport;
import dev.weft.agent.http.json.GuestJson;
import dev.weft.agent.http.json.GuestsJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.PreviewJson;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.rules.MemberFinder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Removes a guest that {@code weft revoke} names, with the confirmation of a revocation. */
record GuestRevocation(WeftCommand command, Confirmation confirmation, boolean json) {
    /** The guest that has this name, unless a current member has it too. */
    static Optional<GuestJson> find(MembersJson all, String typed) {
        String name = MemberFinder.withoutDomain(typed.toLowerCase(Locale.ROOT));
        Set<String> gone = Set.of(MemberStatus.LEFT.word(), MemberStatus.REVOKED.word());
        boolean isMember = all.members().stream()
                .anyMatch(member ->
                        member.id().equals(name) || (member.name().equals(name) && !gone.contains(member.status())));
        return Stream.ofNullable(all.guests())
                .flatMap(List::stream)
                .filter(guest -> !isMember && guest.name().equals(name))
                .findFirst();
    }

    void run(GuestJson guest) {
        String path = "/guests/" + command.piece(guest.name(), "guest");
        if (!confirmation.ask(
                command,
                agent -> agent.delete("/v1/previews" + path, PreviewJson.class),
                "Remove the guest " + guest.name() + ". Its configuration stops working, for good.",
                json ? preview -> preview : null)) {
            return;
        }
        GuestsJson left = command.ask(agent -> agent.delete("/v1" + path, GuestsJson.class));
        EnforcementReport report = EnforcementReport.awaitAll(command);
        if (json) {
            command.printJson(confirmation.addTo(report.addTo(left)));
            return;
        }
        command.out().println("Removed the guest " + guest.name() + ". " + report.text());
        if (report.waitsFor(guest.gateway().id())) {
            command.out()
                    .println("Until its gateway " + guest.gateway().name() + " has applied that, " + guest.name()
                            + " may reach what it reached before.");
        }
    }
}
