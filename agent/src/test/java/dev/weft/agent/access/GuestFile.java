package dev.weft.agent.access;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

    private static String find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
