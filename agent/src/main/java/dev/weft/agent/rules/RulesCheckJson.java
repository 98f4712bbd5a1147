package dev.weft.agent.rules;

import java.util.List;
import java.util.Objects;

/**
 * The effect that proposed rules would have, combined with other authors' rules. Members that are not listed are open
 * to all.
 *
 * @param rows the resulting access
 * @param open members that would not enforce the rules that bind them
 * @param cut this machine's open TCP connections that the rules would end
 * @param notes where the rules would do less, or more, than their lines suggest
 */
public record RulesCheckJson(List<RowJson> rows, List<String> open, List<String> cut, List<String> notes) {
    /** An older agent omits the notes. */
    public RulesCheckJson {
        notes = Objects.requireNonNullElse(notes, List.of());
    }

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
