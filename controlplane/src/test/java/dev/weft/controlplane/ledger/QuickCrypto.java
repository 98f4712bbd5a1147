package dev.weft.controlplane.ledger;

import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import java.lang.reflect.Proxy;

/** Fake crypto that accepts every signature, for tests that need too many keys and signatures to use real ones. */
final class QuickCrypto {
    private QuickCrypto() {}

    static Crypto make() {
        return (Crypto) Proxy.newProxyInstance(
                Crypto.class.getClassLoader(),
                new Class<?>[] {Crypto.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "sign" -> new byte[Crypto.SIGNATURE_BYTES];
                    case "verify" -> true;
                    case "signingPublicKey", "agreementPublicKey" ->
                        PublicKey32.fromBytes(((PrivateKey32) arguments[0]).toBytes());
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }
}
