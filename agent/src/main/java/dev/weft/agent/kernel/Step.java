package dev.weft.agent.kernel;

import dev.weft.agent.os.network.Rule;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.StringJoiner;

/** One small change to the kernel. */
public sealed interface Step {
    /** The name used in {@code weft plan --json}. */
    default String word() {
        return switch (this) {
            case CreateInterface _ -> "create-interface";
            case RemoveInterface _ -> "remove-interface";
            case SetTable step -> step.isOfAccess() ? "set-access" : "set-table";
            case SetKeyAndPort _ -> "set-key-and-port";
            case SetMtu _ -> "set-mtu";
            case AddAddress _ -> "add-address";
            case RemoveAddress _, RemoveBootAddress _ -> "remove-address";
            case LinkUp _ -> "link-up";
            case LinkDown _ -> "link-down";
            case AddRoute _ -> "add-route";
            case AddTableRoute _ -> "add-table-route";
            case RemoveTableRoute _ -> "remove-table-route";
            case AddRule _ -> "add-rule";
            case RemoveRule _ -> "remove-rule";
            case SetSysctl step -> step.isForwarding() ? "set-forwarding" : "set-source-mark";
            case AddPeer _ -> "add-peer";
            case ChangePeer _ -> "change-peer";
            case RemovePeer _ -> "remove-peer";
        };
    }

    /** A human-readable one-line description. */
    default String describe() {
        return switch (this) {
            case CreateInterface(String name) -> "create interface " + name;
            case RemoveInterface(String name) -> "remove interface " + name;
            case SetTable step -> step.change();
            case SetKeyAndPort(InterfaceConfig config) ->
                "set key to the one of " + config.ownKey() + " and port to " + config.listenPort();
            case SetMtu(int mtu) -> "set mtu to " + mtu;
            case AddAddress(IpPrefix address) -> "add address " + address;
            case RemoveAddress(IpPrefix address) -> "remove address " + address;
            case RemoveBootAddress(IpPrefix address) ->
                "remove address " + address + " from lo, which has held it since boot";
            case LinkUp(String name) -> "switch interface " + name + " on";
            case LinkDown(String name) -> "switch interface " + name + " off";
            case AddRoute(IpPrefix address) -> "add route " + address.network();
            case AddTableRoute step -> "add route " + step.route();
            case RemoveTableRoute(TableRoute route) -> "remove route " + route;
            case AddRule(Rule rule) -> "add rule " + rule;
            case RemoveRule(Rule rule) -> "remove rule " + rule;
            case SetSysctl(Sysctl setting, boolean on) -> "switch " + setting + (on ? " on" : " off");
            case AddPeer step ->
                "add " + step.who() + " with allowed-ips " + join(step.peer().allowedIps())
                        + step.endpoint().map(endpoint -> " at " + endpoint).orElse("");
            case ChangePeer step -> "change " + step.who() + ": " + step.changes();
            case RemovePeer step -> "remove " + step.who();
        };
    }

    /** A step that is about one peer. */
    sealed interface OfPeer extends Step {
        PublicKey32 key();

        /** The peer's name, or an empty string if unknown. */
        String label();

        default String who() {
            return "peer " + key() + (label().isEmpty() ? "" : " (" + label() + ")");
        }
    }

    /** A step that is about one routing rule. */
    sealed interface OfRule extends Step {
        Rule rule();
    }

    /** Creates the interface. */
    record CreateInterface(String name) implements Step {}

    /** Sets the private key, from its file, and the port. */
    record SetKeyAndPort(InterfaceConfig config) implements Step {}

    /** Sets the MTU. */
    record SetMtu(int mtu) implements Step {}

    /** Gives the interface an address. */
    record AddAddress(IpPrefix address) implements Step {}

    /** Removes an address from the interface. */
    record RemoveAddress(IpPrefix address) implements Step {}

    /** Removes an address that the loopback interface has held since boot. */
    record RemoveBootAddress(IpPrefix address) implements Step {}

    /** Brings the interface up. */
    record LinkUp(String name) implements Step {}

    /** Restores the route that belongs to an address. */
    record AddRoute(IpPrefix address) implements Step {}

    /** Removes an interface, and with it its addresses, peers and routes. */
    record RemoveInterface(String name) implements Step {}

    /** Switches an interface off, which takes no other program. */
    record LinkDown(String name) implements Step {}

    /** Writes an nftables table, or removes it if its text is empty. */
    record SetTable(String name, KernelState.Table table, boolean isOfAccess) implements Step {
        private String change() {
            boolean removes = table.text().isEmpty();
            String rules = removes || table.sources().isEmpty() ? "" : " of " + String.join(", ", table.sources());
            return (removes ? "remove " : "set ") + (isOfAccess ? "the access rules" + rules + " in " : "")
                    + "the table inet " + name + " of nftables";
        }
    }

    /** Adds a route to a network, a guest, the internet, or a member whose path takes only smaller packets. */
    record AddTableRoute(TableRoute route, Optional<InetAddress> source) implements Step {}

    /** Removes such a route. */
    record RemoveTableRoute(TableRoute route) implements Step {}

    /** Adds a routing rule. */
    record AddRule(Rule rule) implements OfRule {}

    /** Removes a routing rule. */
    record RemoveRule(Rule rule) implements OfRule {}

    /** Switches a setting of an interface on or off. */
    record SetSysctl(Sysctl setting, boolean on) implements Step {
        public boolean isForwarding() {
            return setting.kind() == Sysctl.Kind.FORWARDING;
        }
    }

    /**
     * Adds a peer.
     *
     * @param found the last known endpoint, if the peer is re-added or has only changed its key
     */
    record AddPeer(DesiredPeer peer, Optional<Endpoint> found) implements OfPeer {
        /** The endpoint to try first. */
        public Optional<Endpoint> endpoint() {
            return found.or(peer::endpoint);
        }

        @Override
        public PublicKey32 key() {
            return peer.key();
        }

        @Override
        public String label() {
            return peer.label();
        }
    }

    /**
     * Updates the peer settings that differ; the session continues.
     *
     * @param allowedIps the new ones, when they differ
     * @param keepaliveSeconds the new value, when it differs
     * @param endpoint the new endpoint, if one should be written
     */
    record ChangePeer(
            PublicKey32 key,
            String label,
            Optional<SortedSet<IpPrefix>> allowedIps,
            Optional<Integer> keepaliveSeconds,
            Optional<Endpoint> endpoint)
            implements OfPeer {
        /** Sets a peer's endpoint and leaves its session alone. */
        public static ChangePeer pointing(PublicKey32 key, Endpoint endpoint) {
            return new ChangePeer(key, "", Optional.empty(), Optional.empty(), Optional.of(endpoint));
        }

        private String changes() {
            StringJoiner changes = new StringJoiner(", ");
            allowedIps.ifPresent(ranges -> changes.add("allowed-ips to " + join(ranges)));
            keepaliveSeconds.ifPresent(seconds -> changes.add("keepalive to " + seconds + " s"));
            endpoint.ifPresent(to -> changes.add("endpoint to " + to));
            return changes.toString();
        }
    }

    /** Removes a peer. */
    record RemovePeer(PublicKey32 key, String label) implements OfPeer {}

    private static String join(SortedSet<IpPrefix> ranges) {
        List<String> texts = ranges.stream().map(IpPrefix::toString).toList();
        return texts.isEmpty() ? "none" : String.join(",", texts);
    }
}
