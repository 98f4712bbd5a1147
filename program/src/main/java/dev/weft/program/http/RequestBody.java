package dev.weft.program.http;

import dev.weft.program.json.Json;
import dev.weft.program.json.MalformedJsonException;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;

/** Reads a request body, and reports errors as problems that name the invalid field. */
public final class RequestBody {
    private RequestBody() {}

    /** An empty body is read as an empty object. */
    public static <T> T read(Context context, Class<T> type, int maximumBytes) throws IOException {
        int announced = context.req().getContentLength();
        byte[] body = context.req()
                .getInputStream()
                .readNBytes((announced < 0 ? maximumBytes : Math.min(announced, maximumBytes)) + 1);
        if (body.length > maximumBytes) {
            throw new Problem(413, "the body is larger than " + maximumBytes + " bytes");
        }
        if (body.length > 0) {
            requireJson(context.contentType());
        }
        try {
            @Nullable T read = Json.read(body.length == 0 ? new byte[] {'{', '}'} : body, type);
            if (read == null) {
                throw new Problem(400, "the body is null; an object is expected here");
            }
            return read;
        } catch (MalformedJsonException e) {
            throw switch (e.getCause()) {
                case UnrecognizedPropertyException unknown -> unknownField(unknown);
                case MismatchedInputException wrong -> of(wrong, wordFor(wrong.getTargetType()) + " is expected here");
                case DatabindException refused -> of(refused, refused.getOriginalMessage());
                case StreamReadException unread -> notJson(body, unread);
                case null, default -> new Problem(400, "the body is nested too deeply, or holds too long a value");
            };
        }
    }

    private static Problem unknownField(UnrecognizedPropertyException e) {
        String known =
                e.getKnownPropertyIds().stream().map(String::valueOf).sorted().collect(Collectors.joining(", "));
        return Problem.ofField(
                String.valueOf(fieldOf(e.getPath())),
                "unknown field '" + e.getPropertyName() + "'; known ones are " + known);
    }

    /** Only the strict reader refuses a field that is given twice, which tells that from broken syntax. */
    private static Problem notJson(byte[] body, StreamReadException e) {
        try {
            JsonMapper.shared().readTree(body);
            String field = e.processor().currentName();
            return Problem.ofField(field, "'" + field + "' is given twice: send it once");
        } catch (JacksonException _) {
            TokenStreamLocation at = Objects.requireNonNullElse(e.getLocation(), TokenStreamLocation.NA);
            return new Problem(
                    400, "the body is not valid JSON: see line " + at.getLineNr() + ", column " + at.getColumnNr());
        }
    }

    /** A missing content type is treated as JSON. */
    private static void requireJson(@Nullable String contentType) {
        if (contentType == null) {
            return;
        }
        String type = contentType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
        if (!type.equals("application/json")) {
            throw new Problem(415, "the body is '" + type + "'; send JSON with Content-Type: application/json");
        }
    }

    private static Problem of(DatabindException e, String text) {
        String field = fieldOf(e.getPath());
        return field == null ? new Problem(400, "the body: " + text) : Problem.ofField(field, field + ": " + text);
    }

    private static String wordFor(@Nullable Class<?> type) {
        if (type == String.class) {
            return "a text";
        } else if (type == Boolean.class) {
            return "true or false";
        } else if (type != null && Number.class.isAssignableFrom(type)) {
            return "a whole number";
        } else if (type != null && type.isEnum()) {
            return Stream.of(type.getEnumConstants()).map(Json::text).collect(Collectors.joining(" or "));
        }
        return "an object";
    }

    private static @Nullable String fieldOf(List<JacksonException.Reference> path) {
        List<String> names = path.stream()
                .map(JacksonException.Reference::getPropertyName)
                .filter(Objects::nonNull)
                .toList();
        return names.isEmpty() ? null : String.join(".", names);
    }
}
