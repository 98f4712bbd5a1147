package dev.weft.agent.os.machine;

import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.network.NetworkState;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * An nftables table owned by this agent; other tables are never touched. Reading it starts no process as long as the
 * kernel's nftables generation number is unchanged.
 */
public final class FilterTable {
    /** Marks a table that this run did not write, or that was changed externally. */
    public static final String UNKNOWN = "?";

    /** The name prefix of all agents' tables; a machine may have several. */
    public static final String OWN_PREFIX = "weft_";

    /** The chain that refuses disallowed packets. */
    public static final String REFUSING_CHAIN = "refused";

    /** Other programs may write to nftables concurrently; after this many attempts, the next read decides. */
    private static final int MAX_ATTEMPTS = 3;

    private final CommandRunner runner;
    private final NetworkState network;
    private final String name;
    /** The table's content; null until first read. */
    private @Nullable String text;
    /**
     * nft's listing of the table after the write. Null until first needed, since listing is slow and enforces nothing.
     */
    private @Nullable String shown;

    private OptionalInt generation = OptionalInt.empty();

    FilterTable(CommandRunner runner, NetworkState network, String name) {
        this.runner = runner;
        this.network = network;
        this.name = name;
    }

    /** Whether {@code nft} is installed. */
    public boolean isPossible() {
        return runner.has("nft");
    }

    /**
     * The table passed to {@link #write} if it is unchanged, empty if there is no table, and otherwise
     * {@link #UNKNOWN}.
     */
    public String read() {
        String known = text;
        if (known == null || known.isEmpty()) {
            // A saved copy of an earlier table may be loaded at any time.
            boolean changed = mayHaveChanged() && generation.isPresent();
            known = (known == null || changed) && isPossible() && !show().isEmpty() ? UNKNOWN : "";
        } else if (!known.equals(UNKNOWN)) {
            boolean changed = mayHaveChanged();
            if (changed || shown == null) {
                known = compared(known, changed);
            }
        }
        text = known;
        return known;
    }

    /** The table as nft lists it, without counters; empty if there is none. */
    public String listing() {
        String known = read();
        return known.isEmpty() ? "" : known.equals(UNKNOWN) || shown == null ? show() : shown;
    }

    private String compared(String known, boolean changed) {
        String present = show();
        if (present.isEmpty()) {
            return "";
        } else if (changed) {
            return present.equals(shown) ? known : UNKNOWN;
        }
        // An external change made while nft was listing must not become the baseline.
        shown = network.filterGeneration().equals(generation) ? present : null;
        return known;
    }

    private boolean mayHaveChanged() {
        OptionalInt now = network.filterGeneration();
        boolean same = now.isPresent() && now.equals(generation);
        generation = now;
        return !same;
    }

    /**
     * Replaces the table atomically.
     *
     * @param table begins with {@code table inet NAME}
     * @param elements further commands for the table, which {@link #read} does not compare
     */
    public void write(String table, String elements) {
        if (text != null && !text.isEmpty()) {
            dropInSilence();
        }
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            OptionalInt before = network.filterGeneration();
            runner.run(List.of("nft", "-f", "-"), absent() + table + elements);
            generation = network.filterGeneration();
            shown = generation.isEmpty() ? show() : null;
            text = table;
            // Each change increments the generation. Without this check, a concurrent external change would pass as
            // correct.
            if (before.isEmpty() || generation.isEmpty() || generation.getAsInt() == before.getAsInt() + 1) {
                return;
            }
        }
        text = UNKNOWN;
    }

    /**
     * Writes a table that needs no further elements, unless it is there.
     *
     * @throws MachineException also if {@code nft} is missing
     */
    public void keep(String table) {
        if (!isPossible()) {
            throw new MachineException("nft is not installed: apt-get install nftables");
        } else if (!table.equals(read())) {
            write(table, "");
            // Takes the listing that later reads compare with, before another table can change the generation.
            read();
        }
    }

    /**
     * A packet filtered while the table is being replaced may find the maps already empty. Rejecting it would end an
     * allowed connection, whereas a dropped packet is retransmitted.
     */
    private void dropInSilence() {
        String chain = "chain inet " + name + " " + REFUSING_CHAIN;
        runner.run(
                List.of("nft", "-f", "-"),
                "table inet " + name + "\nadd " + chain + "\nflush " + chain + "\nadd rule inet " + name + " "
                        + REFUSING_CHAIN + " drop\n");
    }

    /** Deletes the table if it exists. */
    public void remove() {
        if (!read().isEmpty()) {
            // Flush the rules first, so that none looks anything up in the objects being deleted.
            runner.run(List.of("nft", "-f", "-"), "table inet " + name + "\nflush table inet " + name + "\n");
            runner.run(List.of("nft", "-f", "-"), absent());
        }
        text = "";
    }

    /** Declares the table before deleting it, because deleting a missing table is an error. */
    private String absent() {
        return "table inet " + name + "\ndelete table inet " + name + "\n";
    }

    private String show() {
        try {
            return runner.run(List.of("nft", "-s", "list", "table", "inet", name));
        } catch (CommandException e) {
            return "";
        }
    }
}
