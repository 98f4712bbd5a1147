package dev.weft.agent.rules;

import dev.weft.controlplane.rules.AccessChange;
import dev.weft.controlplane.rules.RuleException;
import java.util.ArrayList;
import java.util.List;

/**
 * The effect that proposed rules would have, combined with other authors' rules. Members that are not listed are open
 * to all.
 *
 * @param rows the resulting access
 * @param rowsLeftOut how many rows a long table leaves out, because nothing changes in them
 * @param open always empty; programs of version 0.8 expect the field
 * @param cut this machine's open TCP connections that the rules would end
 * @param notes where the rules would do less, or more, than their lines suggest
 * @param changes who loses access, and then who gains some
 * @param faults why the rules are invalid, for a client that asks for them; all other lists are empty then
 * @param version that of the rules which these would replace
 * @param changed whether they differ from those
 * @param stale whether they would undo what was signed since the version that they were edited from
 * @param warnings what they would do that their author may not have meant
 * @param broken the expectations that they would break
 * @param refusal why they cannot be signed like this; empty if they can
 */
public record RulesCheckJson(
        List<RowJson> rows,
        int rowsLeftOut,
        List<String> open,
        List<String> cut,
        List<String> notes,
        List<ChangeJson> changes,
        List<FaultJson> faults,
        String version,
        boolean changed,
        boolean stale,
        List<String> warnings,
        List<FaultJson> broken,
        String refusal) {
    /** The sentences about who gains access. */
    public List<String> gains() {
        return changes.stream()
                .filter(change -> change.kind().equals("gains"))
                .map(ChangeJson::text)
                .toList();
    }

    /** What a preview notes beside the changes. */
    public List<String> remarks() {
        List<String> all = new ArrayList<>(warnings);
        all.addAll(notes);
        cut.forEach(connection -> all.add("an open connection would end: " + connection));
        return all;
    }

    /** The answer for invalid rules. */
    public static RulesCheckJson of(RuleException invalid) {
        return new RulesCheckJson(
                List.of(),
                0,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                invalid.faults().stream()
                        .map(fault -> new FaultJson(fault.line(), fault.message()))
                        .toList(),
                "",
                true,
                false,
                List.of(),
                List.of(),
                "");
    }

    /**
     * One sentence about a change of access.
     *
     * @param kind {@code gains} or {@code loses}
     */
    public record ChangeJson(String kind, String text) {
        static ChangeJson of(AccessChange change) {
            return new ChangeJson(change.isGain() ? "gains" : "loses", change.text());
        }
    }

    /**
     * One fault.
     *
     * @param line from 1; 0 for a fault of the file as a whole
     */
    public record FaultJson(int line, String message) {}

    /**
     * The access from a group of senders to a group of receivers.
     *
     * @param to the receivers
     * @param from the senders' names; empty if {@code others} is true
     * @param others whether the row covers all other senders, including future members
     * @param ports the allowed ports in rule syntax, or {@code all} or {@code none}
     * @param before the ports that the current rules allow
     */
    public record RowJson(List<String> to, List<String> from, boolean others, String ports, String before) {}
}
