package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.ActualInterface;
import dev.weft.agent.kernel.Feature;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Step;
import dev.weft.agent.wireguard.PeerState;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Describes external changes to the interface: the state found, not the repair. */
final class DriftText {
    private DriftText() {}

    /** One description per repair step, in order. */
    static List<String> of(Plan repair, ActualInterface found) {
        if (!found.exists()) {
            return List.of("the interface is gone");
        }
        return repair.actions().stream()
                .map(action ->
                        action.feature() == Feature.GUESTS ? action.step().describe() : of(action.step(), found))
                .toList();
    }

    private static String of(Step step, ActualInterface found) {
        return switch (step.kind()) {
            case CREATE_INTERFACE -> "the interface is gone";
            case SET_ACCESS -> "the access rules were changed or removed";
            case SET_KEY_AND_PORT -> "the key or the port was changed (port " + found.listenPort() + ")";
            case SET_MTU -> "the mtu is " + found.mtu();
            case ADD_ADDRESS -> "address " + ((Step.AddAddress) step).address() + " is gone";
            case REMOVE_ADDRESS -> "address " + ((Step.RemoveAddress) step).address() + " was added";
            case LINK_UP -> "the interface is switched off";
            case ADD_ROUTE -> "route " + ((Step.AddRoute) step).address().network() + " is gone";
            case ADD_RULE -> "rule " + ((Step.AddRule) step).rule() + " is gone";
            case REMOVE_RULE -> "rule " + ((Step.RemoveRule) step).rule() + " was added";
            case SET_FORWARDING -> "forwarding of IPv4 is " + (((Step.SetSysctl) step).on() ? "off" : "on");
            case REMOVE_INTERFACE, LINK_DOWN, SET_SOURCE_MARK, SET_TABLE, ADD_TABLE_ROUTE, REMOVE_TABLE_ROUTE ->
                step.describe();
            case ADD_PEER -> ((Step.AddPeer) step).who() + " is gone";
            case REMOVE_PEER -> ((Step.RemovePeer) step).who() + " was added";
            case CHANGE_PEER -> ((Step.ChangePeer) step).who() + " has " + changed((Step.ChangePeer) step, found);
        };
    }

    private static String changed(Step.ChangePeer change, ActualInterface found) {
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
