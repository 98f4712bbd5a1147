package dev.weft.agent.os.machine;

import dev.weft.agent.os.ChangesKernel;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.network.NetworkState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The agent's nftables tables; others are never touched. Reading them starts no process as long as the kernel's
 * nftables generation number is unchanged.
 */
public final class FilterTables {
    /** The text of a table that this run did not write, or that was changed externally. */
    public static final String UNKNOWN = "?";

    /** The name prefix of all agents' tables; a machine may have several. */
    public static final String OWN_PREFIX = "weft_";

    /** The chain that refuses disallowed packets. */
    public static final String REFUSING_CHAIN = "refused";

    /** Other programs may write to nftables concurrently; after this many attempts, the next read decides. */
    private static final int MAX_ATTEMPTS = 3;

    /** The elements of a dynamic set, which are no change by another program. */
    private static final Pattern ADDED_BY_PACKETS = Pattern.compile("(flags dynamic[^{}]*?)\\s*elements = \\{[^}]*}");

    private final CommandRunner runner;
    private final NetworkState network;

    /** The tables that are as this run wrote them. */
    private final Map<String, String> written = new HashMap<>();

    /** How nft lists those. Taken by the first read after a write, since listing is slow and enforces nothing. */
    private final Map<String, String> listings = new HashMap<>();

    private Set<String> present = Set.of();
    private OptionalInt generation = OptionalInt.empty();

    FilterTables(CommandRunner runner, NetworkState network) {
        this.runner = runner;
        this.network = network;
    }

    /** Whether {@code nft} is installed. */
    public boolean hasNft() {
        return runner.has("nft");
    }

    /** Every table that exists, with the text that was passed to {@link #write} or with {@link #UNKNOWN}. */
    public Map<String, String> read() {
        forgetChanged();
        for (String name : written.keySet()) {
            if (!listings.containsKey(name)) {
                // An external change made while nft was listing must not become the baseline.
                list(name)
                        .filter(listing -> network.filterGeneration().equals(generation))
                        .ifPresent(listing -> listings.put(name, listing));
            }
        }
        return present.stream().collect(Collectors.toMap(name -> name, name -> written.getOrDefault(name, UNKNOWN)));
    }

    /** A table as nft listed it at the last read, without counters; empty if there was none. */
    public String listing(String name) {
        return Optional.ofNullable(listings.get(name))
                .or(() -> present.contains(name) ? list(name) : Optional.empty())
                .orElse("");
    }

    private void forgetChanged() {
        OptionalInt now = network.filterGeneration();
        if (now.isEmpty() || !now.equals(generation)) {
            generation = now;
            present = network.filterTables();
            listings.entrySet().removeIf(known -> !list(known.getKey()).equals(Optional.of(known.getValue())));
            written.keySet().retainAll(listings.keySet());
        }
    }

    /**
     * Replaces tables, all in one transaction.
     *
     * @param tables by name; each begins with {@code table inet NAME}, or is empty to remove the table
     * @param elements further commands for the tables, which {@link #read} does not compare
     * @param held those of the tables that a flush must not take away while this process runs
     */
    @ChangesKernel
    public void write(Map<String, String> tables, String elements, Set<String> held) {
        forgetChanged();
        written.keySet().removeAll(tables.keySet());
        listings.keySet().removeAll(tables.keySet());
        StringBuilder replace = new StringBuilder();
        StringBuilder remove = new StringBuilder();
        tables.forEach((name, text) -> {
            if (text.isEmpty()) {
                network.releaseFilterTable(name);
                // The rules go first, so that none looks anything up in the objects being deleted.
                replace.append("table inet " + name + "\nflush table inet " + name + "\n");
                remove.append(deleting(name));
                return;
            }
            if (present.contains(name) && text.contains("chain " + REFUSING_CHAIN + " {")) {
                commit(droppingInSilence(name));
            }
            replace.append(deleting(name)).append(text);
        });
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            if (commit(replace + elements) && held.stream().allMatch(this::hold)) {
                written.putAll(tables);
                written.values().removeIf(String::isEmpty);
                break;
            }
        }
        if (!remove.isEmpty()) {
            commit(remove.toString());
        }
    }

    /** Returns whether nobody else changed nftables meanwhile. After a flush, the former copy is all that is left. */
    @ChangesKernel
    private boolean hold(String name) {
        int before = generation.orElseThrow();
        boolean isHeld = network.holdFilterTable(name, before);
        OptionalInt after = network.filterGeneration();
        if (!after.equals(OptionalInt.of(isHeld ? before + 1 : before))) {
            return false;
        }
        if (!isHeld) {
            network.releaseFilterTable(name);
        }
        generation = after;
        return true;
    }

    /** Removes the held copies of these tables. */
    @ChangesKernel
    public void release(Set<String> names) {
        names.forEach(network::releaseFilterTable);
    }

    /** Returns whether nobody else changed nftables meanwhile, which would otherwise pass as this change. */
    private boolean commit(String commands) {
        forgetChanged();
        runner.run(List.of("nft", "-f", "-"), commands);
        OptionalInt after = network.filterGeneration();
        present = network.filterTables();
        if (generation.isEmpty() || !after.equals(OptionalInt.of(generation.getAsInt() + 1))) {
            return false;
        }
        generation = after;
        return true;
    }

    /**
     * A packet filtered while its table is being replaced may find the maps already empty. Rejecting it would end an
     * allowed connection, whereas a dropped packet is retransmitted.
     */
    private static String droppingInSilence(String name) {
        return "table inet %1$s\nadd chain inet %1$s %2$s\nflush chain inet %1$s %2$s\nadd rule inet %1$s %2$s drop\n"
                .formatted(name, REFUSING_CHAIN);
    }

    /** Declares the table before deleting it, because deleting a missing table is an error. */
    public static String deleting(String name) {
        return "table inet " + name + "\ndelete table inet " + name + "\n";
    }

    private Optional<String> list(String name) {
        try {
            String listing = runner.run(List.of("nft", "-s", "list", "table", "inet", name));
            return Optional.of(ADDED_BY_PACKETS.matcher(listing).replaceAll("$1"));
        } catch (MachineException e) {
            return Optional.empty();
        }
    }
}
