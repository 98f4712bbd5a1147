package dev.weft.agent.access;

import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.regex.Pattern;

/**
 * What a guest's device reads from its configuration.
 *
 * @param address the one of IPv4
 */
public record GuestFile(String privateKey, String address, String endpoint) {
    public static GuestFile read(Path file) {
        try {
            String text = Files.readString(file);
            return new GuestFile(
                    find("PrivateKey = (\\S+)", text),
                    find("Address = .*?(\\d+\\.\\d+\\.\\d+\\.\\d+)", text),
                    find("Endpoint = (\\S+)", text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public PublicKey32 publicKey() {
        return new BouncyCastleCrypto()
                .agreementPublicKey(PrivateKey32.fromBytes(Base64.getDecoder().decode(privateKey)));
    }

    private static String find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
