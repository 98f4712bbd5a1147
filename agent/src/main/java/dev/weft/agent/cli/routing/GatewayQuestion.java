package dev.weft.agent.cli.routing;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.ConfirmationPrompt;
import dev.weft.agent.decision.json.GatewaysJson;
import dev.weft.agent.http.client.Api;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Offers a better gateway than this machine. A gateway reads its guests' traffic, so a person has to agree. */
final class GatewayQuestion {
    private GatewayQuestion() {}

    /** Returns the id of the gateway that was agreed on, or null for this machine. */
    static @Nullable String ask(WeftCommand command, String guest) {
        List<GatewaysJson.Candidate> ranked = command.ask(Api.gateways()).gateways();
        GatewaysJson.Candidate self =
                ranked.stream().filter(GatewaysJson.Candidate::self).findFirst().orElse(null);
        if (self == null || ranked.get(0).self()) {
            return null;
        }
        GatewaysJson.Candidate best = ranked.get(0);
        command.err()
                .println("This machine, " + self.name() + ", " + self.evidence() + ", so " + guest
                        + " could not connect to it from outside.\n" + best.name() + " " + best.evidence()
                        + ". As the gateway, it can read all of the traffic of " + guest + ".");
        return ConfirmationPrompt.answersYes(
                        command.weft().input(), command.err(), "Connect " + guest + " through " + best.name() + "?")
                ? best.id()
                : null;
    }
}
