package dev.weft.agent.cli.inventory;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.program.command.CliException;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * Reads a part of an inventory. Its bytes alone do not bound the heap that it takes, since three of them make a host.
 */
final class Input {
    private static final int MAX_BYTES = 8 << 20;

    /** Of one list or table. */
    private static final int MAX_ENTRIES = LedgerLimits.MAX_MEMBERS;

    private static final int MAX_VALUES = 20 * MAX_ENTRIES;

    /** No longer text fits into a request to the agent, or into the settings. */
    private static final int MAX_TEXT_LENGTH = 64 * 1024;

    private Input() {}

    static <T> T read(InputStream input, Class<T> type) {
        try {
            byte[] text = input.readNBytes(MAX_BYTES + 1);
            if (text.length > MAX_BYTES) {
                throw new CliException("it has more than " + MAX_BYTES + " bytes");
            }
            requireWithinLimits(text);
            return Optional.ofNullable(Json.read(text, type)).orElseThrow(() -> new CliException("it is no object"));
        } catch (JsonProcessingException e) {
            throw new CliException("it is not as this version expects: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new CliException("cannot read standard input: " + e.getMessage(), e);
        }
    }

    private static void requireWithinLimits(byte[] text) throws IOException {
        try (JsonParser parser = new JsonFactory().createParser(text)) {
            int values = 0;
            for (JsonToken token = parser.nextValue(); token != null; token = parser.nextValue()) {
                JsonStreamContext place = parser.getParsingContext();
                if (!token.isStructEnd() && ++values > MAX_VALUES) {
                    throw new CliException("it has more than " + MAX_VALUES + " values");
                } else if (!place.inRoot() && place.getEntryCount() > MAX_ENTRIES) {
                    throw new CliException(
                            place.getParent().pathAsPointer() + " has more than " + MAX_ENTRIES + " entries");
                } else if (token == JsonToken.VALUE_NULL && place.inArray()) {
                    throw new CliException(place.pathAsPointer() + " is null, which no entry of a list may be");
                } else if (token == JsonToken.VALUE_STRING && parser.getTextLength() > MAX_TEXT_LENGTH) {
                    throw new CliException(place.pathAsPointer() + " has more than " + MAX_TEXT_LENGTH + " characters");
                }
            }
        }
    }
}
