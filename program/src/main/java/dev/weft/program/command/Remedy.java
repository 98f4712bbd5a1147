package dev.weft.program.command;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What to do about a finding or an error: commands that can be pasted as they are, each with its machine. Without any,
 * a person must act.
 */
public record Remedy(List<Step> steps) {
    /** No command can do it: it takes a decision, a cable or another program's configuration. */
    public static final Remedy PERSON = new Remedy(List.of());

    private static final String WEFT = "weft";

    public Remedy {
        steps = List.copyOf(steps);
    }

    /** An error that knows its remedy. */
    public interface Known {
        Remedy remedy();
    }

    /**
     * One command, for root.
     *
     * @param purpose the start of its sentence, such as "To decline" or "Then"; may be empty
     * @param machine a member's name, or words such as "an owner"; empty for this machine
     * @param command a line for a shell, with the real names
     */
    public record Step(String purpose, String machine, String command) {
        /** The command ends the line, so that no punctuation is pasted with it. */
        public String text(boolean withSudo) {
            return (purpose.isEmpty() ? "Run " : purpose + ", run ") + (machine.isEmpty() ? "here" : "on " + machine)
                    + ": " + (withSudo ? "sudo " : "") + command;
        }
    }

    /** A command for this machine. */
    public static Remedy here(String purpose, String command) {
        return on("", purpose, command);
    }

    /** A command for another machine. */
    public static Remedy on(String machine, String purpose, String command) {
        return new Remedy(List.of(new Step(purpose, machine, command)));
    }

    /** These steps, and after them the other's: later ones, or alternatives. */
    public Remedy and(Remedy other) {
        return new Remedy(Stream.concat(steps.stream(), other.steps.stream()).toList());
    }

    /** @param options those that select the network on this machine, such as {@code " --instance office"} */
    public Remedy selecting(String options) {
        return new Remedy(steps.stream()
                .map(step -> step.machine().isEmpty()
                                && step.command().startsWith(WEFT + " ")
                                && !step.command().contains(options)
                        ? new Step(
                                step.purpose(),
                                "",
                                WEFT + options + step.command().substring(WEFT.length()))
                        : step)
                .toList());
    }

    public List<String> lines(boolean withSudo) {
        return steps.stream().map(step -> step.text(withSudo)).toList();
    }

    /** Whether the user's shell is not root's. A machine on which people log in as root often has no sudo. */
    public static boolean needsSudo(Map<String, String> environment) {
        return environment.containsKey("SUDO_USER") || !"root".equals(System.getProperty("user.name"));
    }

    /** Joins words so that a shell reads them back unchanged. */
    public static String quoted(List<String> words) {
        return words.stream()
                .map(word -> word.matches("[\\w./:@%+=,-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }
}
