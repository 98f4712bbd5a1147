package dev.weft.agent.os;

/** A problem with the machine keeps the agent from working. The message gives users the cause and the remedy. */
public class MachineException extends RuntimeException {
    public MachineException(String message) {
        super(message);
    }

    public MachineException(String message, Throwable cause) {
        super(message, cause);
    }
}
