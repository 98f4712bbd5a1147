package dev.weft.agent.story;

import dev.weft.agent.world.Printed;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Somebody who knows nothing of Weft but {@code weft status}, and does what that says. Of the machines, they know what
 * anybody would who stands beside them, and so can answer a step's "if".
 */
public abstract class User {
    private static final int MAX_ROUNDS = 12;
    private static final Pattern STEP =
            Pattern.compile("(?m)^ *(?:Run|(.*), run) (?:here|on ([^:]+)): (?:sudo )?(.*)$");
    private static final Pattern PARAGRAPH = Pattern.compile("(?m)^\\S.*\\n(?: .*\\n|.*un here: .*\\n)*");
    private static final Pattern SWITCH_ON = Pattern.compile("Switch (\\S+) on, or check its connection");

    protected final StringBuilder transcript = new StringBuilder();
    private final Set<List<String>> pasted = new HashSet<>();

    /** The machines that are on, by name, in the order in which the user turns to them. */
    protected abstract Map<String, Machine> atHand();

    /** Also of those that are off or lost. */
    protected abstract List<String> names();

    /** Whether the condition of a step holds, such as "If cloud is lost and has a backup". */
    protected abstract boolean holds(String condition, String reader);

    /** Fills in the capitals, and runs the command, which must succeed. False if the machine is not to be had. */
    protected abstract boolean paste(String machine, String command);

    /** Switches the machine on and plugs it in. False if there was nothing to do, or nothing can be done. */
    protected abstract boolean attend(String machine);

    /**
     * Follows one piece of advice after the other.
     *
     * @param comesRight waits for a while, and tells whether all works
     */
    public final void mend(BooleanSupplier comesRight) {
        pasted.clear();
        boolean hasWaited = false;
        for (int round = 0; round < MAX_ROUNDS; round++) {
            boolean hasActed = act();
            if (comesRight.getAsBoolean()) {
                return;
            } else if (!hasActed && hasWaited) {
                break;
            }
            hasWaited = !hasActed;
        }
        throw new AssertionError("the status does not lead out of it:" + transcript);
    }

    /** Follows the first advice that applies, if there is any. */
    public final void glance() {
        pasted.clear();
        act();
    }

    private boolean act() {
        return atHand().entrySet().stream().anyMatch(machine -> {
            String screen = weft(machine.getValue(), "", "status").all();
            return PARAGRAPH
                    .matcher(screen)
                    .results()
                    .anyMatch(paragraph -> follow(machine.getKey(), paragraph.group()));
        });
    }

    private boolean follow(String reader, String paragraph) {
        String text = paragraph.replaceAll("\\s+", " ");
        List<String> named = names().stream()
                .filter(name -> text.matches("[^\\[]* " + name + "[,: ].*"))
                .toList();
        if (SWITCH_ON.matcher(text).results().anyMatch(told -> attend(told.group(1)))
                || (text.contains("switch it on") && named.stream().anyMatch(this::attend))
                || (text.contains("Connect this machine") && attend(reader))) {
            return true;
        }
        return paragraph.contains("NAME")
                ? named.stream().anyMatch(name -> pasteSteps(reader, paragraph.replace("NAME", name)))
                : pasteSteps(reader, paragraph);
    }

    /** A step that begins with "To" is an offer, such as that to stop relaying, unless it starts the agent. */
    private boolean pasteSteps(String reader, String paragraph) {
        boolean hasActed = false;
        for (MatchResult step : STEP.matcher(paragraph).results().toList()) {
            String purpose = Objects.requireNonNullElse(step.group(1), "");
            String machine = Objects.requireNonNullElse(step.group(2), reader);
            List<String> deed = List.of(machine, step.group(3));
            if (purpose.equals("Then")) {
                hasActed = hasActed && paste(machine, step.group(3));
            } else if (hasActed) {
                break;
            } else if (!pasted.contains(deed)
                    && (purpose.matches("|For .*|To start (it|the agent)") || holds(purpose, reader))) {
                hasActed = paste(machine, step.group(3)) && pasted.add(deed);
            }
        }
        return hasActed;
    }

    /** Runs a command, and notes it for the message of a failure. */
    public final Printed weft(Machine machine, String input, String line) {
        Printed run = machine.attempt(input, List.of(line.replace("'", "").split(" ", -1)));
        transcript.append("\n" + machine + "$ weft " + line + "\n" + run.all());
        return run;
    }
}
