package dev.weft.agent.cli;

import dev.weft.agent.cli.text.ErrorText;
import dev.weft.program.command.ExitCode;
import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Reports a failed command. This is a class because the JVM's class archive omits lambdas of old interfaces. */
final class Failure implements IExecutionExceptionHandler {
    @Override
    public int handleExecutionException(Exception e, CommandLine command, ParseResult parsed) {
        return report(e, command.getErr());
    }

    /** Prints the error and returns the exit code. */
    static int report(Exception e, PrintWriter err) {
        err.println("weft: " + ErrorText.of(e));
        return ErrorText.isPermanent(e) ? ExitCode.WRONG_USAGE : ExitCode.FAILED;
    }
}
