package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Remedies;
import dev.weft.agent.routing.GatewayChoice;
import dev.weft.agent.routing.Inbound;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.GuestState;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.program.command.Remedy;
import java.util.List;
import java.util.Optional;

/** The guests that cannot connect because of what has become of their gateway. A phone itself shows no error. */
public final class GuestFindings {
    private GuestFindings() {}

    /** For the owners, who can renew a guest, and for its gateway. */
    public static List<Finding> of(Snapshot snapshot, long epochSeconds) {
        View view = snapshot.view();
        boolean isOwner = view.owners().contains(snapshot.self());
        return Guest.in(view).stream()
                .filter(fact -> snapshot.standing() == Snapshot.Standing.MEMBER)
                .filter(fact ->
                        isOwner || view.inPlaceOf(fact.value().gateway()).equals(snapshot.self()))
                .flatMap(fact -> cause(fact.value(), GuestState.of(fact, view, epochSeconds), snapshot)
                        .map(cause -> cause.mendedBy(renewal(fact.value(), snapshot)
                                .map(command ->
                                        Remedy.on(Remedies.anOwner(snapshot), "For a new configuration", command))
                                .orElse(Remedy.PERSON)))
                        .stream())
                .toList();
    }

    /** Says so if the guest's configuration has an address that its gateway has left. */
    public static Optional<String> move(Guest guest, View view) {
        return guest.movedTo(view)
                .map(address -> "the gateway of the guest " + guest.name() + " has moved to "
                        + Ranges.text(IpPrefix.host(address))
                        + (guest.dialled() == null
                                ? ", and the guest has not connected since"
                                : ", and its configuration has the former address"));
    }

    private static Optional<Finding> cause(Guest guest, GuestState state, Snapshot snapshot) {
        return switch (state) {
            case EXPIRED -> Optional.empty();
            case ORPHANED, STRANDED -> Optional.of(Code.GUEST_CUT_OFF.found(state.cause(guest)));
            case VALID ->
                move(guest, snapshot.view())
                        .map(Code.GUEST_CUT_OFF::found)
                        .or(() -> snapshot.view()
                                .member(guest.gateway())
                                .filter(gateway -> snapshot.account(gateway).isAbsent())
                                .map(gateway -> Code.GUEST_CUT_OFF.found(
                                        gateway,
                                        "the guest " + guest.name() + " depends on its gateway " + gateway.name()
                                                + ", whose agent does not answer")));
        };
    }

    /** Empty while no member could receive the guest. */
    private static Optional<String> renewal(Guest guest, Snapshot snapshot) {
        View view = snapshot.view();
        String command = "weft guest renew " + guest.name();
        if (view.member(view.inPlaceOf(guest.gateway()))
                .filter(gateway -> gateway.status().isPresent())
                .isPresent()) {
            return Optional.of(command);
        }
        GatewayChoice choice = new GatewayChoice(view, snapshot.self());
        return choice.ranked().stream()
                .filter(other ->
                        other.status().isPresent() && Inbound.of(other, view).isOpen())
                .findFirst()
                .map(other -> command + " --via " + choice.nameOf(other));
    }
}
