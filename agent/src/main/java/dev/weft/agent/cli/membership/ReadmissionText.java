package dev.weft.agent.cli.membership;

import dev.weft.agent.http.json.ReadmissionsJson;
import dev.weft.agent.http.json.RevocationJson;
import dev.weft.agent.http.json.RevocationPreviewJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells what becomes of the revocations and withdrawals that a revoked admin signed after the cut. */
final class ReadmissionText {
    private ReadmissionText() {}

    /** Whole lines for the confirmation; empty if there is nothing to tell. */
    static String before(RevocationPreviewJson preview) {
        String keptOut = names(preview.keptOut());
        String restored = names(preview.restored());
        return (keptOut.isEmpty()
                        ? ""
                        : "Its later revocations and withdrawals stop counting, which would bring back: " + keptOut
                                + ".\nThese stay out for good, unless you name them now with --restore.\n")
                + (restored.isEmpty() ? "" : "To be restored: " + restored + ".\n");
    }

    static List<String> after(RevocationJson done) {
        // An agent that has not been restarted since the update leaves both out.
        ReadmissionsJson keptOut = Objects.requireNonNullElse(done.keptOut(), ReadmissionsJson.NONE);
        ReadmissionsJson restored = Objects.requireNonNullElse(done.restored(), ReadmissionsJson.NONE);
        List<String> lines = new ArrayList<>();
        if (!names(keptOut).isEmpty()) {
            lines.add("Still out, now by your signature instead of its own: " + names(keptOut));
        }
        if (!names(restored).isEmpty()) {
            lines.add("Restored: " + names(restored));
        }
        if (!restored.members().isEmpty()) {
            lines.add("A machine that has already learned of its revocation stays silent, and has to join again.");
        }
        return lines;
    }

    private static String names(ReadmissionsJson some) {
        return Stream.concat(
                        some.members().stream().map(member -> member.name() + " (" + member.id() + ")"),
                        some.invites().stream().map(name -> "the invite " + name))
                .collect(Collectors.joining(", "));
    }
}
