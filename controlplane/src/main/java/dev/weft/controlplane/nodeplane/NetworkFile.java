package dev.weft.controlplane.nodeplane;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The format of network.json. Missing, wrongly typed and unknown fields are rejected. */
record NetworkFile(int version, String network, List<ContactFile> contacts) {
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private static final String VERSION = "version";
    private static final String NETWORK = "network";
    private static final String CONTACTS = "contacts";
    private static final String NODE = "node";
    private static final String CONTROL_KEY = "controlKey";
    private static final String ENDPOINTS = "endpoints";

    /** A contact in the file. */
    record ContactFile(String node, String controlKey, List<String> endpoints) {}

    /**
     * Parses the file.
     *
     * @throws IOException if it is not JSON
     * @throws IllegalArgumentException if it does not match the format
     */
    static NetworkFile read(byte[] text) throws IOException {
        JsonNode root;
        try (JsonParser parser = JSON.createParser(text)) {
            root = new ObjectMapper()
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readValue(parser, JsonNode.class);
        }
        requireFields(root, Set.of(VERSION, NETWORK, CONTACTS));
        if (!root.get(VERSION).isInt()) {
            throw new IllegalArgumentException(VERSION + " is not a whole number");
        }
        List<ContactFile> contacts = new ArrayList<>();
        for (JsonNode contact : list(root, CONTACTS)) {
            requireFields(contact, Set.of(NODE, CONTROL_KEY, ENDPOINTS));
            List<String> endpoints = new ArrayList<>();
            for (JsonNode endpoint : list(contact, ENDPOINTS)) {
                endpoints.add(text(endpoint, ENDPOINTS));
            }
            contacts.add(new ContactFile(
                    text(contact.get(NODE), NODE), text(contact.get(CONTROL_KEY), CONTROL_KEY), endpoints));
        }
        return new NetworkFile(root.get(VERSION).intValue(), text(root.get(NETWORK), NETWORK), contacts);
    }

    private static void requireFields(JsonNode object, Set<String> names) {
        if (!object.isObject()) {
            throw new IllegalArgumentException("expected an object");
        }
        object.fieldNames().forEachRemaining(name -> {
            if (!names.contains(name)) {
                throw new IllegalArgumentException("'" + name + "' is unknown");
            }
        });
        for (String name : names) {
            if (!object.hasNonNull(name)) {
                throw new IllegalArgumentException("'" + name + "' is missing");
            }
        }
    }

    private static JsonNode list(JsonNode object, String name) {
        if (!object.get(name).isArray()) {
            throw new IllegalArgumentException("'" + name + "' is not a list");
        }
        return object.get(name);
    }

    private static String text(JsonNode value, String name) {
        if (!value.isTextual()) {
            throw new IllegalArgumentException("'" + name + "' is not a string");
        }
        return value.textValue();
    }

    byte[] write() throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(text)) {
            json.useDefaultPrettyPrinter();
            json.writeStartObject();
            json.writeNumberField(VERSION, version);
            json.writeStringField(NETWORK, network);
            json.writeArrayFieldStart(CONTACTS);
            for (ContactFile contact : contacts) {
                json.writeStartObject();
                json.writeStringField(NODE, contact.node);
                json.writeStringField(CONTROL_KEY, contact.controlKey);
                json.writeArrayFieldStart(ENDPOINTS);
                for (String endpoint : contact.endpoints) {
                    json.writeString(endpoint);
                }
                json.writeEndArray();
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        return text.toByteArray();
    }
}
