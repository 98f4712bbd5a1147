package dev.weft.agent.portmap;

import dev.weft.controlplane.Endpoint;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Optional;

/** One way to ask a router for a mapping. */
interface MappingProtocol {
    /** The lease that is asked for, as RFC 6886 recommends. */
    int LEASE_SECONDS = 7_200;

    String name();

    /** Makes or renews a mapping; empty if the router does not speak this protocol. */
    Optional<Answer> map(Request request);

    /**
     * Asks, without changing anything, whether a lease still stands; false if the router does not say so.
     *
     * @param ageMillis the time since the lease was granted
     */
    boolean confirms(Request request, Lease lease, long ageMillis);

    /** Deletes a mapping, as far as the router listens. */
    void release(Request request);

    /**
     * A UDP port to be mapped.
     *
     * @param port this machine's
     * @param outerPort the one that the router has granted, or else a suggestion
     * @param nonce 24 hexadecimal digits by which PCP recognizes the owner of a mapping
     */
    record Request(int port, int outerPort, String nonce) {
        Request at(int otherOuterPort) {
            return new Request(port, otherOuterPort, nonce);
        }
    }

    /** What a router says to a request. */
    sealed interface Answer {
        /** Accepts a grant only if it names a place where a peer could find this machine. */
        static Answer of(InetAddress address, int port, long seconds, long epochSeconds) {
            boolean isUsable = address instanceof Inet4Address
                    && !address.isAnyLocalAddress()
                    && !address.isLoopbackAddress()
                    && Byte.toUnsignedInt(address.getAddress()[0]) < 224;
            if (!isUsable) {
                return Refusal.NO_ADDRESS;
            }
            return port == 0 || seconds == 0
                    ? new Refusal("it grants nothing", Refusal.BY_HAND)
                    : new Lease(new Endpoint(address, port), Math.min(seconds, LEASE_SECONDS), epochSeconds);
        }
    }

    /**
     * The router says that it forwards {@code outer} for that long.
     *
     * @param epochSeconds how long the router had kept its mappings by then; UPnP does not say
     */
    record Lease(Endpoint outer, long seconds, long epochSeconds) implements Answer {
        /** Whether the router's epoch has kept pace with this machine's clock, within the margins of RFC 6887, 8.5. */
        boolean isOfEpoch(long laterEpochSeconds, long ageMillis) {
            long router = laterEpochSeconds - epochSeconds;
            long own = ageMillis / 1_000;
            return router >= -1 && own + 2 >= router - router / 16 && router + 2 >= own - own / 16;
        }
    }

    /** Neither the reason nor the remedy ever holds text from the router. */
    record Refusal(String reason, String remedy) implements Answer {
        static final String BY_HAND = "forward the ports by hand";
        static final Refusal NO_ADDRESS = new Refusal("it has no public address", "check its uplink");
        static final Refusal FORBIDDEN =
                new Refusal("its settings forbid it", "allow port mapping for this machine there");
        static final Refusal FULL = new Refusal("it has no room for another mapping", "delete unused mappings there");
        static final Refusal TAKEN = new Refusal("the port is taken", "delete the other mapping there");
        static final Refusal UNSUPPORTED = new Refusal("it does not understand the request", BY_HAND);
        static final Refusal TRANSLATED =
                new Refusal("another NAT stands between it and this machine", "connect the machine to it directly");

        static Refusal ofCode(int code) {
            return new Refusal("it fails with error " + code, "restart it, or " + BY_HAND);
        }
    }
}
