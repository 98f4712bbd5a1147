package dev.weft.agent.reconcile;

import dev.weft.agent.reconcile.plan.Actual;
import dev.weft.agent.reconcile.plan.Plan;
import dev.weft.agent.reconcile.plan.Step;
import dev.weft.agent.wireguard.PeerState;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Describes external changes to the interface: the state found, not the repair. */
final class DriftText {
    private DriftText() {}

    /** One description per repair step, in order. */
    static List<String> of(Plan repair, Actual found) {
        if (!found.exists()) {
            return List.of("the interface is gone");
        }
        return repair.steps().stream().map(step -> of(step, found)).toList();
    }

    private static String of(Step step, Actual found) {
        return switch (step.kind()) {
            case CREATE_INTERFACE -> "the interface is gone";
            case SET_ACCESS -> found.access().isEmpty() ? "the access rules are gone" : "the access rules were changed";
            case SET_KEY_AND_PORT -> "the key or the port was changed (port " + found.listenPort() + ")";
            case SET_MTU -> "the mtu is " + found.mtu();
            case ADD_ADDRESS -> "address " + ((Step.AddAddress) step).address() + " is gone";
            case REMOVE_ADDRESS -> "address " + ((Step.RemoveAddress) step).address() + " was added";
            case LINK_UP -> "the interface is switched off";
            case ADD_ROUTE -> "route " + ((Step.AddRoute) step).address().network() + " is gone";
            case ADD_RULE -> "rule " + ((Step.AddRule) step).rule() + " is gone";
            case REMOVE_RULE -> "rule " + ((Step.RemoveRule) step).rule() + " was added";
            case SET_FORWARDING -> "forwarding of IPv4 is " + (((Step.SetForwarding) step).on() ? "off" : "on");
            case REMOVE_INTERFACE, SET_SOURCE_MARK, SET_TABLE, ADD_TABLE_ROUTE, REMOVE_TABLE_ROUTE -> step.describe();
            case ADD_PEER -> ((Step.AddPeer) step).who() + " is gone";
            case REMOVE_PEER -> ((Step.RemovePeer) step).who() + " was added";
            case CHANGE_PEER -> ((Step.ChangePeer) step).who() + " has " + changed((Step.ChangePeer) step, found);
        };
    }

    private static String changed(Step.ChangePeer change, Actual found) {
        StringJoiner changes = new StringJoiner(" and ");
        PeerState peer = found.peers().get(change.key());
        if (peer != null && change.allowedIps().isPresent()) {
            changes.add(peer.allowedIps().stream()
                    .map(Object::toString)
                    .collect(Collectors.joining(",", "allowed-ips ", "")));
        }
        if (peer != null && change.keepaliveSeconds().isPresent()) {
            changes.add("keepalive " + peer.keepaliveSeconds());
        }
        return changes.toString();
    }
}
