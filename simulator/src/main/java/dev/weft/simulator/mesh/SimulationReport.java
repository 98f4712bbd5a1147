package dev.weft.simulator.mesh;

import dev.weft.simulator.engine.RunReport;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Statistics of one or more runs. */
public final class SimulationReport implements RunReport<SimulationReport> {
    long runs;
    long ranTwice;
    long withRealCrypto;
    long events;
    long joins;
    long restarts;
    long diedInStep;
    long lostTransactions;
    long lost;
    long duplicated;
    long replayed;
    long blocked;
    long overflowed;
    long foundAgain;
    long nodeMillis;
    long worstConvergenceMillis;
    long worstSeed;
    long peakBytesPerSecond;
    long worstQuietMillis;
    long largestCollection;
    long pruned;
    long jumped;
    long forks;
    long outages;
    long trace;
    double largestLoss;
    double largestRepetition;
    private final Map<Fault, Long> faults = new EnumMap<>(Fault.class);
    private final Map<Detail, Long> details = new EnumMap<>(Detail.class);

    /** Records the duration and final counters of one run of a node. */
    void ran(SimulatedNode node, long now) {
        nodeMillis += now - node.bootedAt;
        Map<String, Long> counters = node.core().counters();
        pruned += counters.getOrDefault("feeds.pruned", 0L);
        jumped += counters.getOrDefault("entries.jumped", 0L);
        forks += counters.getOrDefault("entries.fork", 0L);
        outages += counters.getOrDefault("outages.written", 0L);
    }

    void count(Fault fault) {
        faults.merge(fault, 1L, Long::sum);
    }

    void count(Detail detail) {
        details.merge(detail, 1L, Long::sum);
    }

    /** The faults and variants that never occurred. Meaningful only over many seeds. */
    List<String> neverHappened() {
        Stream<String> never = Arrays.stream(Fault.values())
                .filter(fault -> !faults.containsKey(fault))
                .map(Fault::word);
        Stream<String> neverExactly = Arrays.stream(Detail.values())
                .filter(detail -> !details.containsKey(detail))
                .map(Detail::word);
        return Stream.concat(never, neverExactly).toList();
    }

    private static <T> String text(Map<T, Long> counts, Function<T, String> word) {
        return counts.entrySet().stream()
                .map(entry -> entry.getValue() + " " + word.apply(entry.getKey()))
                .collect(Collectors.joining(", "));
    }

    @Override
    public void add(SimulationReport other) {
        runs += other.runs;
        ranTwice += other.ranTwice;
        withRealCrypto += other.withRealCrypto;
        events += other.events;
        joins += other.joins;
        restarts += other.restarts;
        diedInStep += other.diedInStep;
        lostTransactions += other.lostTransactions;
        lost += other.lost;
        duplicated += other.duplicated;
        replayed += other.replayed;
        blocked += other.blocked;
        overflowed += other.overflowed;
        foundAgain += other.foundAgain;
        pruned += other.pruned;
        jumped += other.jumped;
        forks += other.forks;
        outages += other.outages;
        nodeMillis += other.nodeMillis;
        if (other.worstConvergenceMillis > worstConvergenceMillis) {
            worstConvergenceMillis = other.worstConvergenceMillis;
            worstSeed = other.worstSeed;
        }
        peakBytesPerSecond = Math.max(peakBytesPerSecond, other.peakBytesPerSecond);
        worstQuietMillis = Math.max(worstQuietMillis, other.worstQuietMillis);
        largestCollection = Math.max(largestCollection, other.largestCollection);
        largestLoss = Math.max(largestLoss, other.largestLoss);
        largestRepetition = Math.max(largestRepetition, other.largestRepetition);
        other.faults.forEach((fault, count) -> faults.merge(fault, count, Long::sum));
        other.details.forEach((detail, count) -> details.merge(detail, count, Long::sum));
    }

    @Override
    public long trace() {
        return trace;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%d seeds (%d of them twice, %d with real cryptography), %.1f simulated node-hours, %d events%n"
                        + "  faults: %s; %d joins, %d restarts, %d deaths in the middle of a step, %d transactions lost%n"
                        + "  of these: %s%n"
                        + "  datagrams: at most %.0f %% lost on a link, %.0f %% repeated; %d lost, %d duplicated, %d replayed later, %d cut off, %d overflowed;"
                        + " %d times somebody was where nobody looked for it%n"
                        + "  feeds: %d times pruned, %d times gone on from a checkpoint, %d forks seen, %d entries about outages%n"
                        + "  worst convergence %d ms (seed %d); one node sent at most %d bytes in a second,"
                        + " and was at rest at most %d ms after all agreed; largest collection %d",
                runs,
                ranTwice,
                withRealCrypto,
                nodeMillis / 3_600_000.0,
                events,
                text(faults, Fault::word),
                joins,
                restarts,
                diedInStep,
                lostTransactions,
                text(details, Detail::word),
                100 * largestLoss,
                100 * largestRepetition,
                lost,
                duplicated,
                replayed,
                blocked,
                overflowed,
                foundAgain,
                pruned,
                jumped,
                forks,
                outages,
                worstConvergenceMillis,
                worstSeed,
                peakBytesPerSecond,
                worstQuietMillis,
                largestCollection);
    }
}
