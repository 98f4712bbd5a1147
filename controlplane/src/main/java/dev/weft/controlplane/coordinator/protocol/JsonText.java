package dev.weft.controlplane.coordinator.protocol;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.weft.controlplane.encoding.MalformedException;
import java.io.IOException;

/** Converts {@link Bodies} to and from JSON. Missing or mistyped fields are rejected; unknown fields are ignored. */
public final class JsonText {
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private JsonText() {}

    public static byte[] write(Object body) {
        try {
            return MAPPER.writeValueAsBytes(body);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Like {@link #write}, but pretty-printed. */
    public static byte[] writePretty(Object body) {
        try {
            return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsBytes(body);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    public static <T> T read(byte[] json, Class<T> type) throws MalformedException {
        try {
            T value = MAPPER.readValue(json, type);
            if (value == null) {
                throw new MalformedException("not a JSON object");
            }
            return value;
        } catch (JsonProcessingException e) {
            throw new MalformedException("unexpected JSON: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new MalformedException("not JSON: " + e.getMessage(), e);
        }
    }
}
