package dev.weft.agent.cli;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.ErrorText;
import dev.weft.agent.http.client.NoPermissionException;
import dev.weft.program.command.ExitCode;
import dev.weft.program.command.Remedy;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Reports a failed command. This is a class because the JVM's class archive omits lambdas of old interfaces. */
final class Failure implements IExecutionExceptionHandler {
    @Override
    public int handleExecutionException(Exception e, CommandLine command, ParseResult parsed) {
        if (!(command.getCommand() instanceof WeftCommand failed)) {
            return report(e, List.of(), command.getErr());
        }
        Remedy remedy = e instanceof NoPermissionException ? failed.again() : remedyOf(e);
        return report(e, failed.lines(remedy), command.getErr());
    }

    static Remedy remedyOf(Exception e) {
        return e instanceof Remedy.Known known ? known.remedy() : Remedy.PERSON;
    }

    /** Prints the error and returns the exit code. */
    static int report(Exception e, List<String> remedy, PrintWriter err) {
        err.println("weft: " + ErrorText.of(e));
        remedy.forEach(err::println);
        return ErrorText.isPermanent(e) ? ExitCode.WRONG_USAGE : ExitCode.FAILED;
    }
}
