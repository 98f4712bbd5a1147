package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.HiddenInput;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.controlplane.encoding.SavedText;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Terminal;
import java.io.IOException;

/** Asks for the recovery phrase at a terminal, or else reads it from standard input. */
final class PhraseInput {
    private static final int MAX_PHRASE_BYTES = 4_096;

    private PhraseInput() {}

    static String read(WeftCommand command) {
        if (Terminal.is(Terminal.INPUT)) {
            return new HiddenInput(command.weft().input(), command.err(), ProcessRunner.local())
                    .ask("Type the recovery phrase and press Enter (it is not shown): ", RecoveryPhrase::isComplete);
        }
        try {
            return SavedText.decode(command.weft().input().readNBytes(MAX_PHRASE_BYTES));
        } catch (IOException e) {
            throw new CliException("cannot read the phrase from standard input: " + e.getMessage(), e);
        }
    }
}
