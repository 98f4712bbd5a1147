package dev.weft.agent.http.client;

import dev.weft.program.http.ProblemJson;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The agent rejected the request; the message comes from the agent. */
public final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** By the status and the field that the agent asks for, the option that gives it. */
    private static final Map<String, String> OPTIONS = Map.of(
            "409 override", "\nTo sign it all the same, add --override.",
            "400 declare", " with --declare",
            "409 gateway", " with --via",
            "409 expiresSeconds", " with --expires",
            "409 endpoint", " with --endpoint");

    private final int status;
    private final @Nullable String field;

    public RefusedException(ProblemJson problem) {
        super(problem.detail() + OPTIONS.getOrDefault(problem.status() + " " + problem.field(), ""));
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
