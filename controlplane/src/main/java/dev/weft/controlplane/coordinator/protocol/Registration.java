package dev.weft.controlplane.coordinator.protocol;

import dev.weft.controlplane.coordinator.protocol.Bodies.Register;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The statement that a machine signs to prove its identity to one coordinator: four lines of text that include the
 * network, a number and the coordinator's key. It is not valid for any other coordinator. The first line says whether
 * the machine asks for a session or only for a visit.
 */
public final class Registration {
    private static final String SESSION = "weft-coordinator-register-1";
    private static final String VISIT = "weft-coordinator-visit-statement-1";

    private Registration() {}

    /**
     * Builds a signed registration request.
     *
     * @param coordinatorKey as written in the settings: {@code sha256//…}
     */
    public static Register sign(
            Crypto crypto,
            PrivateKey32 key,
            NetworkId network,
            String coordinatorKey,
            long number,
            boolean visit,
            List<byte[]> entries) {
        byte[] signature = crypto.sign(key, signedBytes(visit, network, coordinatorKey, number));
        String publicKey = crypto.signingPublicKey(key).toString();
        return new Register(network.toString(), publicKey, number, visit, signature, entries);
    }

    /** The statement of a visit gives no session, nor the reverse. */
    public static boolean isSigned(
            Crypto crypto, PublicKey32 key, NetworkId network, String coordinatorKey, Register request) {
        return crypto.verify(
                key, signedBytes(request.visit(), network, coordinatorKey, request.number()), request.signature());
    }

    private static byte[] signedBytes(boolean visit, NetworkId network, String coordinatorKey, long number) {
        return String.join("\n", visit ? VISIT : SESSION, network.toString(), Long.toString(number), coordinatorKey, "")
                .getBytes(StandardCharsets.US_ASCII);
    }
}
