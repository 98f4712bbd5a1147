package dev.weft.controlplane;

import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A kind of {@link Fact}, with the type of its values. The ledger stores and passes on facts of any topic, so a new
 * topic needs no new kind of entry.
 *
 * @param name lower-case letters and hyphens
 * @param byOwners whether the owners share these facts; otherwise each member states its own
 * @param writer turns a value into at least one field
 * @param reader turns a key and its fields into a value, or throws {@link IllegalArgumentException}
 */
public record Topic<T>(
        String name,
        boolean byOwners,
        Function<T, Map<String, String>> writer,
        BiFunction<String, Map<String, String>, T> reader) {

    /** The value in these fields; empty for a removal, and for what any member may have signed instead. */
    public Optional<T> read(String key, Map<String, String> fields) {
        try {
            return Optional.of(reader.apply(key, fields));
        } catch (IllegalArgumentException removedOrUnreadable) {
            return Optional.empty();
        }
    }

    /** For readers: the value of a field that must be there. */
    public static String required(Map<String, String> fields, String name) {
        String value = fields.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the field " + name + " is missing");
        }
        return value;
    }
}
