package dev.weft.program.command;

import org.jspecify.annotations.Nullable;

/** The message shown to the user when a command fails; never a stack trace. */
public final class FailureText {
    private FailureText() {}

    /** @param isMeantForPeople whether the exception's message names the cause and the remedy */
    public static String of(Throwable thrown, boolean isMeantForPeople) {
        @Nullable String message = thrown.getMessage();
        return message != null && isMeantForPeople ? message : "unexpected failure: " + thrown;
    }
}
