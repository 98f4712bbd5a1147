package dev.weft.agent.http.client;

import dev.weft.program.http.ProblemJson;
import org.jspecify.annotations.Nullable;

/** The agent rejected the request; the message comes from the agent. */
public final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final @Nullable String field;

    public RefusedException(ProblemJson problem) {
        super(problem.detail()
                + ("override".equals(problem.field()) ? "\nTo sign it all the same, add --override." : ""));
        this.status = problem.status();
        this.field = problem.field();
    }

    /** Whether the agent objects to this field or parameter. */
    public boolean isAbout(String name) {
        return name.equals(field);
    }

    /** The HTTP status. */
    public int status() {
        return status;
    }
}
