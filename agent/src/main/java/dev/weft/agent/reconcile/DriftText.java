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
        return switch (step) {
            case Step.CreateInterface _ -> "the interface is gone";
            case Step.SetTable set when set.isOfAccess() -> "the access rules were changed or removed";
            case Step.SetKeyAndPort _ -> "the key or the port was changed (port " + found.listenPort() + ")";
            case Step.SetMtu _ -> "the mtu is " + found.mtu();
            case Step.AddAddress add -> "address " + add.address() + " is gone";
            case Step.RemoveAddress remove -> "address " + remove.address() + " was added";
            case Step.LinkUp _ -> "the interface is switched off";
            case Step.AddRoute add -> "route " + add.address().network() + " is gone";
            case Step.AddRule add -> "rule " + add.rule() + " is gone";
            case Step.RemoveRule remove -> "rule " + remove.rule() + " was added";
            case Step.SetSysctl set when set.isForwarding() -> "forwarding of IPv4 is " + (set.on() ? "off" : "on");
            case Step.AddPeer add -> add.who() + " is gone";
            case Step.RemovePeer remove -> remove.who() + " was added";
            case Step.ChangePeer change -> change.who() + " has " + changed(change, found);
            default -> step.describe();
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
