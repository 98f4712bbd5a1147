package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.finding.Code;
import dev.weft.lab.process.LabTool;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Somebody at a terminal who pastes what Weft prints, and says yes to each question. The nodes have only root, so a
 * script stands for sudo.
 *
 * @param elsewhere the node of each step that is not for "here"
 */
record RemedyUser(LivingNetwork network, int elsewhere) {
    private static final Pattern STEP = Pattern.compile("(?m)(?:^ *Run|, run) (here|on [^:]+): (sudo .*)$");

    /** The agent gives its privileged unit two minutes. */
    private static final Duration REPORTED_WITHIN = Duration.ofSeconds(150);

    /** Other steps are for the founder. */
    RemedyUser(LivingNetwork network) {
        this(network, 1);
    }

    /** Puts a shell script on this user's path. */
    void install(int node, String program, String script) {
        LabTool.run(
                network.lab.inNode(node, List.of("install", "-D", "/dev/stdin", "/run/bin/" + program)),
                "#!/bin/sh\n" + script + "\n");
    }

    private LabTool.Outcome type(int node, String line, String answers) {
        install(node, "sudo", "SUDO_USER=ann exec \"$@\"");
        String atTerminal = "PATH=/run/bin:$PATH NO_COLOR=1 script -qe -E never -c \"$0\" /dev/null";
        return LabTool.attempt(
                network.lab.inNode(node, List.of("sh", "-c", atTerminal, line)), answers, network.lab.environment());
    }

    String read(int node, String command) {
        return type(node, "sudo weft " + command, "").output().replace("\r", "");
    }

    /** @param shownBy the command that reports the finding */
    void mend(int node, Code code, String shownBy) {
        paste(node, code, shownBy);
        awaitGone(node, code, shownBy);
    }

    /** Waits for the finding, and pastes the steps below it. */
    void paste(int node, Code code, String shownBy) {
        if (shownBy.startsWith("status")) {
            Eventually.holdsWithin(
                    REPORTED_WITHIN,
                    () -> assertThat(new LabRouting(network).findings(node)).contains(code.word()));
        }
        String printed = read(node, shownBy);
        String below = Pattern.compile("\\[" + code.word() + "]\n( .*\n)*")
                .matcher(printed)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining());
        assertThat(below).as("%s in:\n%s", code.word(), printed).containsPattern(STEP);
        for (MatchResult step : STEP.matcher(below).results().toList()) {
            // An offer answers with the approval that it needs.
            STEP.matcher(paste(node, step))
                    .results()
                    .filter(next -> next.group(2).contains(" approve "))
                    .forEach(next -> paste(node, next));
        }
    }

    private String paste(int node, MatchResult step) {
        LabTool.Outcome outcome = type(step.group(1).equals("here") ? node : elsewhere, step.group(2), "y\n".repeat(9));
        assertThat(outcome.exitCode()).as("%s: %s", step.group(), outcome).isZero();
        return outcome.output();
    }

    /** An error in place of the report would lack the code too. */
    void awaitGone(int node, Code code, String shownBy) {
        Eventually.holds(() -> assertThat(read(node, shownBy))
                .containsPattern("(?m)^(machine|members) ")
                .doesNotContain("[" + code.word() + "]"));
    }
}
