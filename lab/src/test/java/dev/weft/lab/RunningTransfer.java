package dev.weft.lab;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.LogTail;
import dev.weft.lab.process.ProcessMark;
import dev.weft.lab.process.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A long-running iperf3 session over one TCP connection, sampled every 200 ms. */
final class RunningTransfer {
    private static final int INTERVAL_MILLIS = 200;
    private static final Pattern INTERVAL =
            Pattern.compile("([0-9.]+)-([0-9.]+) +sec +([0-9.]+) [KMG]?Bytes .* ([0-9]+) +[0-9.]+ [KMG]?Bytes");

    private final ProcessMark client;
    private final Path log;
    private final Deadline clock = Deadline.unlimited();

    private RunningTransfer(ProcessMark client, Path log) {
        this.client = client;
        this.log = log;
    }

    /** One interval, in milliseconds since the start of the session. */
    private record Interval(long endMillis, boolean silent) {}

    /** Starts a transfer at 20 Mbit/s. */
    static RunningTransfer start(Lab lab, int from, int to, String address) {
        return start(lab, from, to, address, List.of("-b", "20M"));
    }

    /** Starts a transfer slow enough to leave the CPU to other processes. */
    static RunningTransfer startGently(Lab lab, int from, int to, String address) {
        return start(lab, from, to, address, List.of("-b", "2M", "-l", "8K"));
    }

    private static RunningTransfer start(Lab lab, int from, int to, String address, List<String> pace) {
        Path serverLog = lab.folder().node("node" + to).path().resolve("iperf-server.log");
        LabTool.background(lab.inNode(to, List.of("iperf3", "-s", "-1", "-B", address)), lab.environment(), serverLog);
        Path log = lab.folder().node("node" + from).path().resolve("iperf.log");
        List<String> client = new ArrayList<>(List.of(
                "iperf3", "-c", address, "-t", "600", "-i", "0.2", "--forceflush", "--connect-timeout", "5000"));
        client.addAll(pace);
        List<String> command = lab.inNode(from, client);
        // The server may not be listening yet.
        Deadline deadline = Deadline.of(Duration.ofSeconds(10));
        while (true) {
            forget(log);
            RunningTransfer transfer = new RunningTransfer(LabTool.background(command, lab.environment(), log), log);
            Deadline moment = Deadline.of(Duration.ofSeconds(2));
            if (moment.until(() -> !transfer.intervals().isEmpty() || !transfer.runs()) && transfer.runs()) {
                return transfer;
            }
            ProcessTable.end(transfer.client, true);
            if (deadline.isOver()) {
                throw new LabException("iperf3 does not start: " + LogTail.of(log));
            }
        }
    }

    /** Deletes the log, because earlier output would make a client appear to be running before it has connected. */
    private static void forget(Path log) {
        try {
            Files.deleteIfExists(log);
        } catch (IOException e) {
            throw new LabException("cannot delete " + log, e);
        }
    }

    boolean runs() {
        return ProcessTable.runs(client);
    }

    long nowMillis() {
        return clock.elapsedMillis();
    }

    /** Returns the longest stall in the transfer between the two times. */
    long longestSilenceMillis(long fromMillis, long untilMillis) {
        long longest = 0;
        long silence = 0;
        for (Interval interval : intervals()) {
            if (interval.endMillis() < fromMillis || interval.endMillis() > untilMillis) {
                continue;
            }
            silence = interval.silent() ? silence + INTERVAL_MILLIS : 0;
            longest = Math.max(longest, silence);
        }
        return longest;
    }

    private List<Interval> intervals() {
        List<Interval> intervals = new ArrayList<>();
        try {
            Matcher matcher = INTERVAL.matcher(Files.exists(log) ? Files.readString(log) : "");
            while (matcher.find()) {
                long end = Math.round(Double.parseDouble(matcher.group(2)) * 1000);
                intervals.add(new Interval(end, Double.parseDouble(matcher.group(3)) == 0));
            }
        } catch (IOException e) {
            throw new LabException("cannot read " + log, e);
        }
        return intervals;
    }

    void stop() {
        ProcessTable.end(client, false);
    }
}
