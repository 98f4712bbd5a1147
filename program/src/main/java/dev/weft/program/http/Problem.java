package dev.weft.program.http;

import org.jspecify.annotations.Nullable;

/** Signals that a request cannot be fulfilled; sent as a {@link ProblemJson}. */
public final class Problem extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final @Nullable String field;

    public Problem(int status, String detail) {
        super(detail);
        this.status = status;
        this.field = null;
    }

    private Problem(String field, String detail) {
        super(detail);
        this.status = 400;
        this.field = field;
    }

    /** One part of the request is wrong: a key of the body, a parameter, or a part of the path. */
    public static Problem ofField(String field, String detail) {
        return new Problem(field, detail);
    }

    public ProblemJson json() {
        return ProblemJson.of(status, String.valueOf(getMessage()), field);
    }
}
