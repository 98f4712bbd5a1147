package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.decision.json.GuestJson;
import dev.weft.agent.decision.json.InviteJson;
import dev.weft.agent.decision.json.InviteRequestJson;
import dev.weft.agent.decision.json.PreviewJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.invite.NamedEndpoint;
import dev.weft.controlplane.routing.GuestState;
import dev.weft.program.command.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What {@code weft replace} and {@code weft invite --replace} say before and after they sign. */
final class Replacement {
    private final DecidingCommand command;
    private final CutOptions cut;
    private final MemberJson old;
    private final List<String> guests;

    Replacement(DecidingCommand command, String typed, CutOptions cut) {
        this.command = command;
        this.cut = cut;
        old = command.ask(Api.member(command.named(typed, "member")));
        guests = Stream.ofNullable(command.ask(Api.members()).guests())
                .flatMap(List::stream)
                .filter(this::needsNewCode)
                .map(GuestJson::name)
                .toList();
    }

    /** A guest may not have been renewed since an earlier machine in this place was lost. */
    private boolean needsNewCode(GuestJson guest) {
        return !guest.state().equals(GuestState.EXPIRED.word())
                && (guest.gateway().id().equals(old.id())
                        || (guest.state().equals(GuestState.ORPHANED.word())
                                && guest.gateway().name().equals(old.name())));
    }

    MemberJson old() {
        return old;
    }

    /** @param request names the member by its id, so that the name cannot pass on while the question stands */
    Proposal<InviteJson> propose(InviteRequestJson request) {
        String heading = (request.phrase() == null ? "Revoke " : "Make this machine the most senior owner, revoke ")
                + old.name() + " (" + old.statusText() + ") for good, and invite a new machine into its place."
                + cut.text() + cut.advice();
        String join = "join on the new machine, while this one keeps running";
        List<String> steps = new ArrayList<>(dnsName()
                .map(host -> List.of("Then you have to:", "  1. point " + host + " at the new machine", "  2. " + join))
                .orElse(List.of(
                        "Then you have to:",
                        "  1. " + join,
                        "  2. run the 'weft locate' that the join prints if it reaches nobody")));
        if (!guests.isEmpty()) {
            steps.add("  3. give a new code to " + String.join(", ", guests));
        }
        return command.propose(heading, Api.invite(request))
                .endingWith(steps, this::abridged)
                .asking()
                .urgent()
                .undoneBy(cut.hasTime() ? null : "take-back")
                .confirmedAt(request.phrase() == null ? Api.enforcement() : Api.enforcementOfAll());
    }

    private Optional<String> dnsName() {
        return NamedEndpoint.wireguardIn(old.services().stream()
                        .filter(service -> service.name().equals(NamedEndpoint.SERVICE))
                        .map(service -> new Service(service.name(), service.port(), service.attributes()))
                        .toList())
                .map(NamedEndpoint::host);
    }

    /** What depends on a dead machine has stopped already. A cut can stop more. */
    private PreviewJson abridged(PreviewJson all) {
        return old.isPresent() || cut.isGiven() ? all : all.withoutStops();
    }

    /** Follows the line that says how to join. */
    void printNextSteps(Proposal<InviteJson> signed) {
        command.err()
                .println(old.name() + " is revoked, and the machine that joins takes its place. "
                        + signed.report().text());
        command.err().println("Keep this machine running until it has joined.");
        guests.forEach(guest -> command.lines(Remedy.here("Once it has joined", "weft guest renew " + guest))
                .forEach(command.err()::println));
        signed.undoing().forEach(command.err()::println);
    }
}
