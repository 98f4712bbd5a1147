package dev.weft.agent.cli.text;

import dev.weft.agent.config.ConfigException;
import dev.weft.agent.daemon.AgentException;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.connection.SocketException;
import dev.weft.agent.instance.InstanceException;
import dev.weft.agent.os.MachineException;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.program.command.CliException;
import dev.weft.program.command.FailureText;

/** Decides which exceptions have messages meant for the user. */
public final class ErrorText {
    /** The agent rejected the request because an option's value is wrong. */
    private static final int BAD_REQUEST = 400;

    private ErrorText() {}

    public static String of(Throwable thrown) {
        return FailureText.of(thrown, isUserFacing(thrown));
    }

    /** Whether the failure will recur until the user changes something, so that a service manager need not retry. */
    public static boolean isPermanent(Throwable thrown) {
        return thrown instanceof ConfigException
                || (thrown instanceof AgentException refused && refused.isPermanent())
                || (thrown instanceof RefusedException refused && refused.status() == BAD_REQUEST);
    }

    private static boolean isUserFacing(Throwable thrown) {
        return thrown instanceof CliException
                || thrown instanceof AgentException
                || thrown instanceof InstanceException
                || thrown instanceof ConfigException
                || thrown instanceof SocketException
                || thrown instanceof RefusedException
                || thrown instanceof MachineException
                || thrown instanceof ControlPlaneException
                || thrown instanceof KeyFileException
                || thrown instanceof StoreException;
    }
}
