package dev.weft.lab.command;

import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.connection.SocketException;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabFolder;
import dev.weft.lab.process.Launcher;
import dev.weft.program.command.ExitCode;
import dev.weft.program.command.HelpOption;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Base class of the lab's verbs. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
abstract class LabVerb implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    HelpOption help;

    /** Does the work and returns the exit code. */
    abstract int run();

    @Override
    public final Integer call() {
        try {
            return run();
        } catch (LabException | SocketException | RefusedException | ControlPlaneException e) {
            boolean wrongUsage = e instanceof LabException refused && refused.isWrongUsage();
            err().println("weft lab: " + e.getMessage());
            return wrongUsage ? ExitCode.WRONG_USAGE : ExitCode.FAILED;
        }
    }

    /** The command line to type for this lab, including its name unless that is the default. */
    static String commandFor(LabFolder folder, String verb) {
        return Launcher.find().labCommand() + " " + verb
                + (folder.name().equals(LabFolder.DEFAULT_NAME) ? "" : " --name " + folder.name());
    }

    final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    final PrintWriter err() {
        return spec.commandLine().getErr();
    }
}
