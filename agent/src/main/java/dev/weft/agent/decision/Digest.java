package dev.weft.agent.decision;

import dev.weft.controlplane.identity.Hashes;
import dev.weft.program.http.Problem;
import dev.weft.program.json.Json;
import java.util.HexFormat;

/** Identifies a difference, and the second at which it was shown. */
public record Digest(long epochSeconds, String hash) {
    private static final int BYTES = 16;

    static Digest of(long epochSeconds, Object difference) {
        return new Digest(epochSeconds, HexFormat.of().formatHex(Hashes.sha256(Json.bytes(difference)), 0, BYTES));
    }

    public static Digest parse(String text) {
        if (!text.matches("[0-9]{1,12}-[0-9a-f]+")) {
            throw Problem.ofField("digest", "give the field 'digest' of a preview, unchanged");
        }
        String[] parts = text.split("-", 2);
        return new Digest(Long.parseLong(parts[0]), parts[1]);
    }

    String text() {
        return epochSeconds + "-" + hash;
    }
}
