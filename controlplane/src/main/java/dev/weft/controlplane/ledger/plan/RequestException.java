package dev.weft.controlplane.ledger.plan;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reports a request that is wrong in itself, and which part of it. */
public final class RequestException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final @Nullable String field;

    RequestException(@Nullable String field, String message) {
        super(message);
        this.field = field;
    }

    /** Null if no single part is at fault. */
    public @Nullable String field() {
        return field;
    }

    /** Returns the value, unless it is missing or blank. */
    public static String required(String field, @Nullable String value) {
        if (value == null || value.isBlank()) {
            throw new RequestException(field, field + " is missing");
        }
        return value;
    }

    /** Creates a value, and reports an invalid argument as an error in {@code field}. */
    public static <T> T checked(String field, Supplier<T> maker) {
        try {
            return maker.get();
        } catch (IllegalArgumentException e) {
            throw new RequestException(field, String.valueOf(e.getMessage()));
        }
    }
}
