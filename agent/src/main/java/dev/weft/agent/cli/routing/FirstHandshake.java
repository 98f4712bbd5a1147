package dev.weft.agent.cli.routing;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.decision.json.GuestJson;
import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.agent.http.client.Api;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.program.command.CliException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Waits until a device that has just got its configuration connects, and says what to check if it does not. */
record FirstHandshake(WeftCommand command, GuestsJson.Added added) {
    private static final int POLL_MILLIS = 500;
    private static final int MAX_POLLS = 600;

    /** Scanning the code takes about that long. */
    private static final int POLLS_BEFORE_ADVICE = 60;

    /** A gateway that runs answers at once. */
    private static final int MAX_UNANSWERED = 10;

    /** Returns whether it has connected. */
    boolean await() {
        String name = added.guest().name();
        String gateway = added.guest().gateway().name();
        say("Waiting up to 5 minutes for " + name + " to connect." + (isWatched() ? " Enter skips that." : ""));
        int unanswered = 0;
        int polls = 0;
        do {
            GuestsJson all = command.ask(Api.guests());
            Boolean isConnected = isConnected(all);
            unanswered = isConnected == null ? unanswered + 1 : 0;
            if (Boolean.TRUE.equals(isConnected)) {
                say(name + " is connected.");
                return true;
            } else if (unanswered == MAX_UNANSWERED) {
                say(gateway + " does not say whether " + name + " is connected. There, 'weft guest' shows it.");
                return false;
            } else if (++polls == POLLS_BEFORE_ADVICE) {
                advise(gateway);
                all.notes().forEach(note -> say("Note: " + note));
            }
        } while (polls < MAX_POLLS && pause());
        if (polls < POLLS_BEFORE_ADVICE) {
            advise(gateway);
        }
        say(name + " has not connected yet. Its configuration stays valid, and '" + command.command()
                + " guest' shows when it does.");
        return false;
    }

    private @Nullable Boolean isConnected(GuestsJson all) {
        for (GuestJson guest : all.guests()) {
            if (guest.publicKey().equals(added.guest().publicKey())) {
                return guest.connected();
            }
        }
        throw new CliException(added.guest().name() + " was renewed or removed meanwhile");
    }

    private void advise(String gateway) {
        String endpoint = added.configuration().replaceFirst("(?s).*\nEndpoint = (\\S+).*", "$1");
        say("If the tunnel is switched on in the app, its UDP packets to " + endpoint + " do not reach " + gateway
                + ".\nOpen that port in the router or the provider's firewall, and run 'sudo weft doctor --fix' on "
                + gateway + ".");
    }

    private boolean isWatched() {
        return command.weft().isInteractive();
    }

    /** Returns false if the person does not want to wait. */
    private boolean pause() {
        if (!Surroundings.current().pause(POLL_MILLIS)) {
            return false;
        }
        try {
            int typed = isWatched() ? command.weft().input().available() : 0;
            // What is left unread would go to the shell.
            return command.weft().input().readNBytes(typed).length == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private void say(String text) {
        command.err().println(text);
        command.err().flush();
    }
}
