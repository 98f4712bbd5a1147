package dev.weft.agent.portmap;

import dev.weft.agent.os.DefaultGateway;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.invite.Contact;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Function;

/**
 * The only router that is ever asked.
 *
 * @param address that of the default IPv4 gateway
 * @param own this machine's address towards it
 */
record Gateway(InetAddress address, InetAddress own) {
    /**
     * Finds the default gateway, if both it and this machine have private addresses. Otherwise it is not a home router.
     *
     * @param routes the text of {@code /proc/net/route}
     * @param sourceTo this machine's address towards another
     */
    static Optional<Gateway> in(String routes, Function<InetAddress, Optional<InetAddress>> sourceTo) {
        return DefaultGateway.in(routes)
                .filter(Gateway::isPrivate)
                .flatMap(address ->
                        sourceTo.apply(address).filter(Gateway::isPrivate).map(own -> new Gateway(address, own)));
    }

    static boolean isPrivate(InetAddress address) {
        return Contact.isPrivate(new Endpoint(address, 1));
    }
}
