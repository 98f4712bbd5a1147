package dev.weft.agent.http.client;

import dev.weft.program.http.ProblemJson;

/** The agent rejected the request; the message comes from the agent. */
public final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    public RefusedException(ProblemJson problem) {
        super(problem.detail()
                + ("override".equals(problem.field()) ? "\nTo sign it all the same, add --override." : ""));
        this.status = problem.status();
    }

    /** The HTTP status. */
    public int status() {
        return status;
    }
}
