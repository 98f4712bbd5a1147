package dev.weft.bench.fleet;

import dev.weft.lab.Lab;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.GrowingLog;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.ProcessMark;
import dev.weft.lab.process.ProcessTable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A running {@code ping} through the mesh, from one node to another. */
final class Pings {
    private static final Pattern REPLY = Pattern.compile("^\\[([0-9.]+)] [0-9]+ bytes .* icmp_seq=([0-9]+)");
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final ProcessMark process;
    private final GrowingLog log;
    private final List<Long> replyMillis = new ArrayList<>();
    private long lastNumber;

    /** Sends requests at that interval, for at most that long. */
    Pings(Lab lab, int from, String address, Duration interval, Duration limit) {
        Path file = lab.folder().path().resolve("ping-%d-%d.log".formatted(from, Fleet.nowMillis()));
        // Without -w, which would end it at the first error.
        List<String> command = List.of(
                "ping",
                "-nD",
                "-i",
                Double.toString(interval.toMillis() / 1e3),
                "-c",
                Long.toString(limit.dividedBy(interval)),
                address);
        process = LabTool.background(lab.inNode(from, command), lab.environment(), file);
        log = new GrowingLog(file);
    }

    /** Waits for a reply from that time on, and returns when it came. */
    long awaitReply(long sinceMillis) {
        Deadline.of(LIMIT).until(() -> firstSince(sinceMillis).isPresent());
        return firstSince(sinceMillis)
                .orElseThrow(() -> new LabException("no ping was answered in %d s".formatted(LIMIT.toSeconds())));
    }

    private Optional<Long> firstSince(long sinceMillis) {
        readOn();
        return replyMillis.stream().filter(at -> at >= sinceMillis).findFirst();
    }

    /** Ends the pings, and returns how many before the last reply were lost. */
    long stop() {
        ProcessTable.end(process, true);
        readOn();
        return lastNumber - replyMillis.size();
    }

    private void readOn() {
        for (String line : log.newLines()) {
            Matcher reply = REPLY.matcher(line);
            if (reply.find()) {
                replyMillis.add(Math.round(1e3 * Double.parseDouble(reply.group(1))));
                lastNumber = Math.max(lastNumber, Long.parseLong(reply.group(2)));
            }
        }
    }
}
