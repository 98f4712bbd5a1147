package dev.weft.chat.cli.text;

import dev.weft.chat.ChatException;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.program.command.CliException;
import dev.weft.program.command.FailureText;
import java.io.IOException;

/** Formats failures, and decides which exceptions have user-facing messages. */
public final class ErrorText {
    private ErrorText() {}

    public static String of(Throwable thrown) {
        return FailureText.of(thrown, isMeantForPeople(thrown));
    }

    private static boolean isMeantForPeople(Throwable thrown) {
        return thrown instanceof CliException
                || thrown instanceof ChatException
                || thrown instanceof DaemonException
                || thrown instanceof StoreException
                || thrown instanceof KeyFileException
                || thrown instanceof IOException;
    }
}
