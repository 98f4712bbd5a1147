package dev.weft.agent.http.console;

import dev.weft.agent.routing.Flow;
import dev.weft.agent.routing.ForwardingFaults;
import dev.weft.agent.routing.RoutingMachine;
import dev.weft.agent.rules.AccessJson;
import dev.weft.agent.rules.RulesControl;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.KnownNames;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Protocol;
import dev.weft.program.http.Problem;
import java.net.Inet4Address;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Makes a link for another device, unless it could not work or somebody else would gain by it. */
record DeviceLinks(Doorkeeper keeper, RoutingMachine machine, RulesControl rules) {
    ConsoleJson.NewLink make(String typed, ConsoleJson.LinkRequest request, Duration length) {
        Snapshot now = keeper.review();
        if (Doorkeeper.roleIn(now) != Role.OWNER) {
            throw new Problem(409, "only an owner opens its page to another device; 'weft role' lists the owners");
        }
        int port = keeper.ports.consolePort();
        Device device = find(typed, now);
        DevicePath path = DevicePath.of(device, now, machine.epochSeconds())
                .orElseThrow(() -> new Problem(
                        409, device.name() + " cannot connect; 'weft explain " + device.name() + "' says why"));
        boolean isAdmin = !Boolean.TRUE.equals(request.readOnly());
        List<NodeId> trusted =
                isAdmin ? accepted(path, Objects.requireNonNullElse(request.trust(), List.of())) : List.of();
        requireOpenRules(path, port);
        Sessions.Issued link = keeper.sessions.link(new Pass.Terms(length, isAdmin, device.trusting(trusted)));
        Endpoint endpoint = new Endpoint(path.own(), port);
        boolean unusedSettled = keeper.maintain();
        if (!keeper.ports.isOpen(endpoint.toSocketAddress())) {
            keeper.end(link.pass(), "its port cannot be opened");
            throw new Problem(
                    409,
                    "the agent cannot listen on " + endpoint + ": the mesh interface is down, or another program holds"
                            + " that port, which is the one of the setting httpListen");
        }
        return new ConsoleJson.NewLink(
                "http://" + endpoint + "/#" + link.secret(),
                Sessions.LINK_LIFETIME.toSeconds(),
                length.toSeconds(),
                new ConsoleJson.Way(device.name(), path.address().getHostAddress(), path.isOwnGuest(), notes(path)));
    }

    private static Device find(String typed, Snapshot now) {
        KnownNames names = KnownNames.in(now.view());
        KnownNames.Named named = names.find(names.unaliased(typed), KnownNames.Identified.class::isInstance);
        if (named instanceof KnownNames.GuestName found) {
            Guest guest = found.fact().value();
            return new Device(guest.id(), guest.name(), new Device.AsGuest(guest.key(), guest.gateway()), List.of());
        } else if (named instanceof KnownNames.Node node && !node.id().equals(now.self())) {
            return new Device(node.id(), node.name(), null, List.of());
        }
        throw Problem.ofField("device", "'" + typed + "' is this machine, whose own browsers need no --for");
    }

    /** Only the machine that the refusal would name can be accepted, so that nobody is trusted unseen. */
    private List<NodeId> accepted(DevicePath path, List<String> trust) {
        Snapshot now = path.snapshot();
        KnownNames known = KnownNames.in(now.view());
        List<NodeId> named = trust.stream()
                .map(name -> known.currentMember(RequestException.required("trust", name))
                        .id())
                .toList();
        NodeId gateway = path.hop().id();
        if (!path.hasUntrustedGateway()) {
            return List.of();
        } else if (named.contains(gateway)) {
            return List.of(gateway);
        }
        MemberNames names = new MemberNames(now.view());
        String device = path.device().name();
        throw new Problem(
                409,
                names.label(gateway) + " is no owner, but as the gateway of " + device
                        + " it could take the session over and act as one. Move " + device
                        + " to a gateway that is an owner, or leave out --admin. To accept that, run here:"
                        + " sudo weft page --admin --for "
                        + names.of(path.device().id()) + " --trust " + names.of(gateway));
    }

    private void requireOpenRules(DevicePath path, int port) {
        Snapshot now = path.snapshot();
        if (!path.isOpenUnder(rules.rulebook(now), port)) {
            AccessJson access =
                    rules.explain(path.device().id().toString(), now.self().toString(), port, Protocol.TCP);
            AccessJson.ReasonJson reason = access.decidedBy();
            boolean isInSettings = reason != null && reason.entry().isEmpty();
            throw new Problem(
                    409,
                    "the rules keep " + path.device().name() + " from TCP port " + port + " of this machine; "
                            + (isInSettings ? "" : "with 'sudo weft rules edit', ") + access.wayOut());
        }
    }

    private static List<String> notes(DevicePath path) {
        ForwardingFaults faults =
                ForwardingFaults.statedBy(path.hop().id(), path.snapshot().view());
        boolean isForwarded = path.device().asGuest() != null && !path.isOwnGuest();
        return faults
                .note(Flow.Duty.GUESTS, "the gateway " + path.hop().name(), true)
                .filter(note -> isForwarded && faults.dropsGuests(path.own() instanceof Inet4Address))
                .stream()
                .toList();
    }
}
