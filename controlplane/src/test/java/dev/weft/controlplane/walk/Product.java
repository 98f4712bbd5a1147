package dev.weft.controlplane.walk;

import dev.weft.controlplane.Role;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** The network under test. Machines are given by their {@linkplain Model numbers}; the founder is 1, on host 1. */
public interface Product {
    /** A line of a preview, with the key that the subject has in the {@link #lists}. */
    record Previewed(String kind, String key, String subject) {}

    /** The invite for a replacement, and the preview that came before it. */
    record Replacement(String token, List<Previewed> preview) {}

    /** The machine as a rule names it. */
    String word(int machine);

    /** The machine as a preview names it. */
    String name(int machine);

    String invite(int owner, List<String> tags);

    /** Installs the machine on its host, and starts it. */
    void join(Model.Machine machine, String token);

    /** Adds a guest, or renews it if it exists. */
    void configure(int owner, Model.Guest guest, boolean exists);

    void retag(int owner, Model.Guest guest);

    void removeGuest(int owner, String name);

    void offer(int router, String range);

    void approve(int owner, int router, String range, boolean isApproved);

    void useExit(int machine, int exit);

    /** @param address null to remove the name */
    void name(int owner, String name, @Nullable String address);

    /** The address that a given name stands for while the machine calls itself so. */
    String resolveWhileClaimed(int machine, String name);

    void sign(int owner, String rules);

    /** The number of the machine's last entry. */
    long lastEntry(int machine);

    /** The changes of trust each return their preview. */
    List<Previewed> revoke(int owner, int target, OptionalLong cut, List<String> restore);

    Replacement replace(int owner, int target, OptionalLong cut);

    List<Previewed> setRole(int owner, int target, Role role);

    List<Previewed> leave(int machine);

    List<Previewed> recover(int heir, int stolen, long cut);

    void stop(int machine);

    void start(int machine);

    /** Cuts a machine off from all others; 0 heals the network. */
    void isolate(int machine);

    /** Makes a backup, and returns what restores it. */
    Runnable backUp(int machine);

    /** Waits until these machines hold the same ledger, and have applied it. */
    void settle(List<Integer> machines);

    /** What the machine lists, in the form of {@link Model#lists}. */
    SortedMap<String, String> lists(int machine);

    /** What the machine says about a connection. */
    boolean explains(int machine, Model.Probe probe);

    /** Tries the connections, where there are real packets. */
    default void assertPackets(Model model, Map<Model.Probe, Boolean> expected) {}
}
