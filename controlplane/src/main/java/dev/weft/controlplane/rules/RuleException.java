package dev.weft.controlplane.rules;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Reports an invalid file of access rules: for each fault the line, the problem, and how to fix it. */
public final class RuleException extends IllegalArgumentException {
    static final int MAX_FAULTS = 20;

    private static final long serialVersionUID = 1L;

    private final List<Fault> faults;

    /**
     * One fault.
     *
     * @param line from 1; 0 for a fault of the file as a whole
     */
    public record Fault(int line, String message) {}

    public RuleException(int line, String reason) {
        this(List.of(new Fault(line, reason)));
    }

    private RuleException(List<Fault> faults) {
        super(faults.get(0).message());
        this.faults = faults;
    }

    static void throwIfAny(List<Fault> faults) {
        if (!faults.isEmpty()) {
            throw new RuleException(faults.stream()
                    .distinct()
                    .sorted(Comparator.comparingInt(Fault::line))
                    .limit(MAX_FAULTS)
                    .toList());
        }
    }

    /** The first faults, in the order of their lines. */
    public List<Fault> faults() {
        return faults;
    }

    /**
     * Formats the faults for the user, one on each line.
     *
     * @param file the file name to show
     */
    public String in(String file) {
        return faults.stream()
                .map(fault -> (fault.line() == 0 ? file : file + ", line " + fault.line()) + ": " + fault.message())
                .collect(Collectors.joining("\n"));
    }
}
