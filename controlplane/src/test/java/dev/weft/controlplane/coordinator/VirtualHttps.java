package dev.weft.controlplane.coordinator;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;

/** Lets a virtual world carry a client's requests to its coordinator, in place of the JDK's HTTPS. */
public final class VirtualHttps {
    public static final Class<?> EDGE = HttpsLink.Exchange.class;

    private VirtualHttps() {}

    /** Returns the status and the body of the answer. */
    public interface Carrier {
        Map.Entry<Integer, byte[]> ask(InetSocketAddress server, String path, String token, byte[] body)
                throws IOException;
    }

    /** An instance of {@link #EDGE}. */
    public static Object through(Carrier carrier) {
        return (HttpsLink.Exchange) (server, ask) -> {
            try {
                Map.Entry<Integer, byte[]> reply = carrier.ask(server, ask.path(), ask.token(), ask.body());
                return new Outgoing.Answer(reply.getKey(), reply.getValue(), Outgoing.Failure.NONE, "");
            } catch (IOException e) {
                return Outgoing.Answer.none(
                        Outgoing.Failure.UNREACHABLE, "cannot reach " + server + ": " + e.getMessage());
            }
        };
    }
}
