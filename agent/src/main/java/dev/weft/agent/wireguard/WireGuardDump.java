package dev.weft.agent.wireguard;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Parses {@code wg show NAME dump}: one line for the interface, then one per peer, with tab-separated fields. A
 * malformed line is skipped and reported, and the rest is used. The private key and the pre-shared keys are discarded
 * immediately.
 */
public final class WireGuardDump {
    private static final int INTERFACE_FIELDS = 4;
    private static final int PEER_FIELDS = 8;
    /** The placeholder for an absent value. */
    private static final String NONE = "(none)";

    private static final String OFF = "off";

    private WireGuardDump() {}

    public static WireGuardState parse(String dump) {
        List<String> malformed = new ArrayList<>();
        SortedMap<PublicKey32, PeerState> peers = new TreeMap<>();
        Optional<PublicKey32> publicKey = Optional.empty();
        int listenPort = 0;
        List<String> lines = dump.lines().toList();
        for (int index = 0; index < lines.size(); index++) {
            String[] fields = lines.get(index).split("\t", -1);
            try {
                if (index == 0) {
                    requireFields(fields, INTERFACE_FIELDS);
                    listenPort = (int) number(fields[2], UserSpacePart.MAX_16_BITS);
                    publicKey = isNone(fields[1]) ? Optional.empty() : Optional.of(PublicKey32.parse(fields[1]));
                } else {
                    PeerState peer = peer(fields);
                    if (peers.putIfAbsent(peer.key(), peer) != null) {
                        throw new IllegalArgumentException("a key for the second time");
                    }
                }
            } catch (IllegalArgumentException e) {
                malformed.add("line " + (index + 1) + " with " + fields.length + " fields");
            }
        }
        return new WireGuardState(publicKey, listenPort, peers, malformed);
    }

    private static PeerState peer(String[] fields) {
        requireFields(fields, PEER_FIELDS);
        return new PeerState(
                PublicKey32.parse(fields[0]),
                isNone(fields[2]) ? Optional.empty() : Optional.of(endpoint(fields[2])),
                allowedIps(fields[3]),
                number(fields[4], Long.MAX_VALUE),
                number(fields[5], Long.MAX_VALUE),
                number(fields[6], Long.MAX_VALUE),
                fields[7].equals(OFF) ? 0 : (int) number(fields[7], UserSpacePart.MAX_16_BITS));
    }

    /** Parses an endpoint, dropping the interface name from a link-local one such as {@code [fe80::1%eth0]:51820}. */
    static Endpoint endpoint(String text) {
        return Endpoint.parse(text.indexOf('%') < 0 ? text : text.replaceFirst("%[^\\]]*\\]", "]"));
    }

    private static SortedSet<IpPrefix> allowedIps(String text) {
        SortedSet<IpPrefix> ranges = new TreeSet<>();
        if (!isNone(text)) {
            for (String range : text.split(",", -1)) {
                ranges.add(IpPrefix.parse(range));
            }
        }
        return ranges;
    }

    private static long number(String text, long maximum) {
        return UserSpacePart.number(text, 0, text.length(), maximum);
    }

    private static boolean isNone(String text) {
        return text.equals(NONE);
    }

    private static void requireFields(String[] fields, int expected) {
        if (fields.length != expected) {
            throw new IllegalArgumentException("not " + expected + " fields");
        }
    }
}
