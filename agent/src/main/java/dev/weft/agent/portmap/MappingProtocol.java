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
        static Answer of(InetAddress address, int port, long seconds) {
            boolean isUsable = address instanceof Inet4Address
                    && !address.isAnyLocalAddress()
                    && !address.isLoopbackAddress()
                    && Byte.toUnsignedInt(address.getAddress()[0]) < 224;
            if (!isUsable) {
                return Refusal.NO_ADDRESS;
            }
            return port == 0 || seconds == 0
                    ? new Refusal("it grants nothing")
                    : new Lease(new Endpoint(address, port), Math.min(seconds, LEASE_SECONDS));
        }
    }

    /** The router says that it forwards {@code outer} for that long. */
    record Lease(Endpoint outer, long seconds) implements Answer {}

    /** @param reason never holds text from the router */
    record Refusal(String reason) implements Answer {
        static final Refusal NO_ADDRESS = new Refusal("it has no outer address");
        static final Refusal FORBIDDEN = new Refusal("its settings forbid it");

        static Refusal ofCode(int code) {
            return new Refusal("error " + code);
        }
    }
}
