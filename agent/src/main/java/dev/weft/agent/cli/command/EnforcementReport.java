package dev.weft.agent.cli.command;

import dev.weft.agent.decision.json.GuestJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.Call;
import dev.weft.agent.rules.EnforcementJson;
import dev.weft.agent.rules.RulesJson;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;

/** Waits for the members to confirm a decision, and says which of them have. */
public final class EnforcementReport {
    /** Members that answer confirm within about a second. */
    private static final long WAIT_MILLIS = 5_000;

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int MAX_NAMED = 10;

    private final EnforcementJson state;

    private EnforcementReport(EnforcementJson state) {
        this.state = state;
    }

    /** The state at this moment. */
    public static EnforcementReport now(WeftCommand command, Call<EnforcementJson> source) {
        return new EnforcementReport(command.ask(source));
    }

    /** The state once no confirmation is to be expected soon. */
    static EnforcementReport await(WeftCommand command, Call<EnforcementJson> source) {
        return command.waiting("for the other members to confirm", () -> poll(command, source));
    }

    private static EnforcementReport poll(WeftCommand command, Call<EnforcementJson> source) {
        Clock clock = Clock.system();
        long end = clock.monotonicMillis() + WAIT_MILLIS;
        EnforcementReport report = now(command, source);
        while (report.state.waiting().stream()
                        .anyMatch(member -> member.reason().equals(EnforcementJson.PENDING))
                && clock.monotonicMillis() < end) {
            Surroundings.current().pause(PAUSE.toMillis());
            report = now(command, source);
        }
        return report;
    }

    /** A gateway that has not confirmed treats its guest as before. */
    public String textFor(GuestJson guest) {
        boolean waits = state.waiting().stream()
                .anyMatch(member -> member.id().equals(guest.gateway().id()));
        return text()
                + (waits
                        ? "\nUntil its gateway " + guest.gateway().name() + " has applied that, " + guest.name()
                                + " may reach what it reached before."
                        : "");
    }

    public boolean isComplete() {
        return state.waiting().isEmpty();
    }

    /** One sentence, such as "In force on 7 of 9 machines; waiting for: …". */
    public String text() {
        return text("In force on", state);
    }

    /** Why what is in force may be less than what was signed. */
    public Optional<String> note() {
        return Optional.ofNullable(state.note());
    }

    /** The same sentence with another beginning. */
    public static String text(String beginning, EnforcementJson state) {
        int more = state.waiting().size() - MAX_NAMED;
        return beginning + " " + state.inForce() + " of " + state.machines()
                + (state.machines() == 1 ? " machine" : " machines")
                + (state.waiting().isEmpty()
                        ? "."
                        : state.waiting().stream()
                                .limit(MAX_NAMED)
                                .map(EnforcementJson.WaitingJson::text)
                                .collect(Collectors.joining(
                                        ", ", "; waiting for: ", more > 0 ? " and " + more + " more." : ".")));
    }

    /** The rules as they are now, with the members that this report waits for. */
    public RulesJson rules(WeftCommand command) {
        RulesJson now = command.ask(Api.rules());
        return new RulesJson(
                now.rules(),
                now.trouble(),
                now.open(),
                state.waiting().stream().map(EnforcementJson.WaitingJson::id).toList(),
                now.version());
    }

    EnforcementJson state() {
        return state;
    }
}
