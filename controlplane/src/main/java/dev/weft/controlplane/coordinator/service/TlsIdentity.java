package dev.weft.controlplane.coordinator.service;

import dev.weft.controlplane.coordinator.protocol.TlsKey;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.controlplane.identity.SelfSignedTls;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import javax.net.ssl.SSLContext;

/**
 * The TLS key that identifies the coordinator. Machines pin the key; the certificate carries no information and is
 * regenerated at each start.
 */
final class TlsIdentity {
    private static final int MAX_FILE_BYTES = 4_096;
    private static final String NAME = "weft-coordinator";

    private final KeyPair keys;

    private TlsIdentity(KeyPair keys) {
        this.keys = keys;
    }

    /** Generates and saves a key. */
    static TlsIdentity create(Path file) {
        KeyPair keys = SelfSignedTls.newKeys();
        Base64.Encoder base64 = Base64.getEncoder();
        SecretFiles.writeLine(
                file,
                base64.encodeToString(keys.getPrivate().getEncoded()) + "\n"
                        + base64.encodeToString(keys.getPublic().getEncoded()));
        return new TlsIdentity(keys);
    }

    /** Reads the key back. */
    static TlsIdentity load(Path file) {
        String[] lines = SecretFiles.text(file, MAX_FILE_BYTES).split("\n", -1);
        try {
            KeyFactory factory = KeyFactory.getInstance("EC");
            Base64.Decoder base64 = Base64.getDecoder();
            TlsIdentity identity = new TlsIdentity(new KeyPair(
                    factory.generatePublic(new X509EncodedKeySpec(base64.decode(lines.length > 1 ? lines[1] : ""))),
                    factory.generatePrivate(new PKCS8EncodedKeySpec(base64.decode(lines[0])))));
            // Fails if the two halves do not belong together.
            SelfSignedTls.certificate(identity.keys, NAME).verify(identity.keys.getPublic());
            return identity;
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new KeyFileException(
                    file + " is damaged. Restore it from a backup: without it the machines do not know this coordinator"
                            + " any more, and each has to be told the new key.",
                    e);
        }
    }

    /** The key as machines pin it: {@code sha256//…}. */
    String name() {
        return TlsKey.nameOf(keys.getPublic());
    }

    /** The encoded private key, known only to this coordinator. */
    byte[] privateBytes() {
        return keys.getPrivate().getEncoded();
    }

    SSLContext context() {
        return SelfSignedTls.context(keys, NAME);
    }
}
