package dev.weft.agent.cli.command;

import dev.weft.agent.cli.text.ConfirmationPrompt;

/** An argument that is valid, but seldom what its user means. */
public final class Slip {
    private Slip() {}

    /**
     * Asks at a terminal. A script is warned, and gets what it has written.
     *
     * @param effect what the typed word would do, as a clause
     * @return the word to go on with
     */
    public static String settle(WeftCommand command, String typed, String effect, String meant) {
        String text = "'" + typed + "' " + effect;
        if (command.weft().isInteractive()) {
            return ConfirmationPrompt.answersYes(
                            command.weft().input(), command.err(), text + ". Did you mean '" + meant + "'?")
                    ? meant
                    : typed;
        }
        command.err().println("weft: warning: " + text + "; did you mean '" + meant + "'?");
        return typed;
    }
}
