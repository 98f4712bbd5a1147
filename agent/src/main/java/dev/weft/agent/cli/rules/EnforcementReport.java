package dev.weft.agent.cli.rules;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.os.Clock;
import dev.weft.agent.rules.EnforcementJson;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Waits for the members to confirm a revocation or new rules, and says which of them have. */
public final class EnforcementReport {
    /** Members that answer confirm within about a second. */
    private static final long WAIT_MILLIS = 5_000;

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int MAX_NAMED = 10;

    /** Null if the running agent is too old to know. */
    private final @Nullable EnforcementJson state;

    private EnforcementReport(@Nullable EnforcementJson state) {
        this.state = state;
    }

    /** The state at this moment. */
    static EnforcementReport now(WeftCommand command) {
        try {
            return new EnforcementReport(command.ask(agent -> agent.get("/v1/enforcement", EnforcementJson.class)));
        } catch (RefusedException e) {
            return new EnforcementReport(null);
        }
    }

    /** The state once no confirmation is to be expected soon. */
    public static EnforcementReport await(WeftCommand command) {
        Clock clock = Clock.system();
        long end = clock.monotonicMillis() + WAIT_MILLIS;
        EnforcementReport report = now(command);
        while (report.waiting().stream().anyMatch(member -> member.reason().equals(EnforcementJson.PENDING))
                && clock.monotonicMillis() < end) {
            LockSupport.parkNanos(PAUSE.toNanos());
            report = now(command);
        }
        return report;
    }

    private List<EnforcementJson.WaitingJson> waiting() {
        return state == null ? List.of() : state.waiting();
    }

    boolean isComplete() {
        return waiting().isEmpty();
    }

    /** One sentence, such as "In force on 7 of 9 machines; waiting for: …". */
    public String text() {
        if (state == null) {
            return "This machine's agent is too old to know where that is in force: restart it.";
        }
        int more = waiting().size() - MAX_NAMED;
        return "In force on " + state.inForce() + " of " + state.machines()
                + (state.machines() == 1 ? " machine" : " machines")
                + (isComplete()
                        ? "."
                        : waiting().stream()
                                .limit(MAX_NAMED)
                                .map(EnforcementJson.WaitingJson::text)
                                .collect(Collectors.joining(
                                        ", ", "; waiting for: ", more > 0 ? " and " + more + " more." : ".")));
    }

    /** A command's JSON output with the field {@code enforcement} added. */
    public Object addTo(Object answer) {
        return new Output(answer, state);
    }

    /** See {@link #addTo}. */
    record Output(@JsonUnwrapped Object answer, @Nullable EnforcementJson enforcement) {}
}
