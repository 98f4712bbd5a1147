package dev.weft.agent.config;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.rules.OwnRules;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Returns validated values. An invalid value is recorded and replaced by its default, so that all errors are found. */
final class TomlTable {
    private static final String ALLOW = "allow";
    private static final String DENY = "deny";

    private static final String OFF = "off";
    static final Map<String, Boolean> FLAGS = Map.of(
            "true", true, "yes", true, "on", true, "1", true, "false", false, "no", false, OFF, false, "0", false);
    /** Without leading zeros, which some read as octal. */
    static final Pattern NUMBER = Pattern.compile("0|[1-9][0-9]{0,8}");

    private final TomlText toml;
    private final boolean explaining;
    private final List<SettingsFault> faults;

    /**
     * Takes a parsed file.
     *
     * @param explaining whether the faults will be shown to the user; otherwise only their presence matters
     */
    TomlTable(String text, boolean explaining) {
        this.toml = TomlText.parse(text, explaining);
        this.explaining = explaining;
        this.faults = new ArrayList<>(toml.faults());
    }

    /** In file order. */
    List<SettingsFault> faults() {
        return faults.stream()
                .sorted(Comparator.comparingInt(SettingsFault::line))
                .toList();
    }

    void rejectUnknown(List<String> known) {
        for (String name : toml.root().propertyNames()) {
            // Files from version 0.8 may have it. No relay can read any more, whatever it says.
            if (!known.contains(name) && !name.equals("readableRelays")) {
                String cause = "unknown key '" + SettingsFault.shortened(name, SettingsFault.MAX_SHOWN)
                        + "'; known keys are " + String.join(", ", known);
                faults.add(new SettingsFault(
                        toml.lineOf(name),
                        null,
                        null,
                        cause,
                        meant(name),
                        SettingsFault.mending(toml.lineOf(name), name, meant(name))));
            }
        }
    }

    String text(ConfigKey key, String otherwise) {
        JsonNode value = value(key);
        if (value == null) {
            return otherwise;
        }
        return value.isString() ? value.stringValue() : wrong(key, otherwise);
    }

    /** A text, or null if the file says {@code "off"} or {@code false}. */
    @Nullable
    String textOrOff(ConfigKey key, @Nullable String otherwise) {
        JsonNode value = value(key);
        if (value == null) {
            return otherwise;
        }
        String text = isOff(value) ? OFF : text(key, Objects.requireNonNullElse(otherwise, OFF));
        return text.equals(OFF) ? null : text;
    }

    private static boolean isOff(JsonNode value) {
        return Set.of(OFF, "false").contains(word(value.asString("")));
    }

    /** A keyword or a number, whatever its case and the spaces around it. */
    static String word(String text) {
        return text.strip().toLowerCase(Locale.ROOT);
    }

    boolean has(ConfigKey key) {
        return value(key) != null;
    }

    boolean flag(ConfigKey key, boolean otherwise) {
        JsonNode value = value(key);
        if (value == null) {
            return otherwise;
        }
        Boolean meant = value.isValueNode() ? FLAGS.get(word(value.asString(""))) : null;
        return meant == null ? wrong(key, otherwise) : meant;
    }

    int number(ConfigKey key, int otherwise, int minimum, int maximum) {
        JsonNode value = value(key);
        if (value == null) {
            return otherwise;
        }
        String digits = word(value.asString(""));
        int number = NUMBER.matcher(digits).matches() ? Integer.parseInt(digits) : -1;
        return number >= minimum && number <= maximum ? number : wrong(key, otherwise);
    }

    int numberOrZero(ConfigKey key, int otherwise, int minimum, int maximum) {
        JsonNode value = value(key);
        boolean zero = value != null && word(value.asString("")).equals("0");
        return zero ? 0 : number(key, otherwise, minimum, maximum);
    }

    <E extends Enum<E>> E choice(ConfigKey key, E otherwise) {
        String word = word(text(key, otherwise.name()));
        for (E each : otherwise.getDeclaringClass().getEnumConstants()) {
            if (each.name().toLowerCase(Locale.ROOT).equals(word)) {
                return each;
            }
        }
        return wrong(key, otherwise);
    }

    /** An address that only this machine can reach; null when the file says {@code "off"}. */
    @Nullable
    Endpoint loopbackOrOff(ConfigKey key, Endpoint otherwise) {
        JsonNode value = value(key);
        if (value == null) {
            return otherwise;
        }
        if (isOff(value)) {
            return null;
        }
        Endpoint endpoint = endpoint(key, value).orElse(otherwise);
        return endpoint.address().isLoopbackAddress() ? endpoint : wrong(key, otherwise);
    }

    /** An absolute path; null when the file says {@code "off"}. */
    @Nullable
    Path fileOrOff(ConfigKey key, Path otherwise) {
        String text = textOrOff(key, otherwise.toString());
        if (text == null) {
            return null;
        }
        try {
            Path path = Path.of(text);
            return path.isAbsolute() && path.getFileName() != null ? path : wrong(key, otherwise);
        } catch (InvalidPathException e) {
            return wrong(key, otherwise);
        }
    }

    /** An absolute path that defaults to off (null). */
    @Nullable
    Path fileOrOff(ConfigKey key) {
        return value(key) == null ? null : fileOrOff(key, Path.of("/dev/null"));
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    List<Endpoint> endpoints(ConfigKey key, int maximum) {
        JsonNode value = value(key);
        if (value == null) {
            return List.of();
        }
        if (elements(value).size() > maximum) {
            return wrong(key, List.of());
        }
        List<Endpoint> endpoints = new ArrayList<>();
        for (JsonNode element : elements(value)) {
            Optional<PublicEndpoint> named = element.isString() ? named(key, element.stringValue()) : Optional.empty();
            if (named.isPresent()) {
                return wrong(
                        key,
                        "only IP addresses are valid here; for a DNS name, write publicEndpoint = \"" + named.get()
                                + "\"",
                        List.of());
            }
            endpoint(key, element).ifPresent(endpoints::add);
        }
        return endpoints;
    }

    /** The {@code publicEndpoint} that says the same as a DNS name in a list of endpoints. */
    private static Optional<PublicEndpoint> named(ConfigKey key, String text) {
        try {
            // Its port is WireGuard's, and the agent's is the next one.
            return Optional.of(PublicEndpoint.parse(text))
                    .filter(named -> named.address().isEmpty())
                    .map(named -> key == ConfigKey.CONTROL_ENDPOINTS && named.port() > 0
                            ? new PublicEndpoint(named.host(), named.port() - 1)
                            : named);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Reads a list of strings, each of which must be valid. */
    @SuppressWarnings("MixedMutabilityReturnType")
    Set<String> texts(ConfigKey key, Predicate<String> isValid) {
        JsonNode value = value(key);
        if (value == null) {
            return Set.of();
        }
        Set<String> texts = new HashSet<>();
        for (JsonNode element : elements(value)) {
            if (!element.isString() || !isValid.test(element.stringValue())) {
                return wrong(key, Set.of());
            }
            texts.add(element.stringValue());
        }
        return texts;
    }

    Set<DomainName> domains(ConfigKey key) {
        try {
            return Set.copyOf(texts(key, text -> !text.isBlank()).stream()
                    .map(DomainName::parse)
                    .toList());
        } catch (IllegalArgumentException e) {
            return wrong(key, String.valueOf(e.getMessage()), Set.of());
        }
    }

    /** A single value stands for a list of one. */
    static List<JsonNode> elements(JsonNode value) {
        return value.isArray() ? value.valueStream().toList() : List.of(value);
    }

    /** Reads the table of inbound access rules. */
    OwnRules rules(ConfigKey key) {
        JsonNode table = value(key);
        if (table == null) {
            return OwnRules.NONE;
        }
        if (!table.isObject()) {
            return wrong(key, OwnRules.NONE);
        }
        for (String name : table.propertyNames()) {
            if (!name.equals(ALLOW) && !name.equals(DENY)) {
                return wrong(
                        key,
                        "there is '" + SettingsFault.shortened(name, SettingsFault.MAX_SHOWN)
                                + "' in it, but only allow and deny are valid there; other settings go above [rules]",
                        OwnRules.NONE);
            }
        }
        return new OwnRules(ruleLines(key, table.get(ALLOW)), ruleLines(key, table.get(DENY)));
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private List<String> ruleLines(ConfigKey key, @Nullable JsonNode list) {
        if (list == null) {
            return List.of();
        }
        if (!list.isArray() || list.size() > OwnRules.MAX_LINES) {
            return wrong(key, List.of());
        }
        List<String> lines = new ArrayList<>();
        for (JsonNode line : list) {
            Optional<String> fault = line.isString()
                    ? OwnRules.fault(line.stringValue())
                    : Optional.of("each rule must be a quoted string");
            if (fault.isPresent()) {
                return wrong(key, fault.get(), List.of());
            }
            lines.add(line.stringValue());
        }
        return lines;
    }

    private Optional<Endpoint> endpoint(ConfigKey key, JsonNode element) {
        if (!element.isString()) {
            return wrong(key, Optional.empty());
        }
        try {
            return Optional.of(Endpoint.parse(element.stringValue()));
        } catch (IllegalArgumentException e) {
            return wrong(key, String.valueOf(e.getMessage()), Optional.empty());
        }
    }

    /** Records an invalid value and returns the fallback. */
    <T> T wrong(ConfigKey key, T otherwise) {
        return wrong(key, key.explanation(), otherwise);
    }

    /** Records an invalid value with a cause other than its format, and returns the fallback. */
    <T> T wrong(ConfigKey key, String cause, T otherwise) {
        String meant = meant(key.key());

        faults.add(SettingsFault.ofKey(toml.lineOf(key.key()), key.key(), toml.written(key.key()), cause, meant));
        return otherwise;
    }

    /** Records a conflict between settings. */
    void wrong(String cause) {
        faults.add(SettingsFault.ofFile(cause));
    }

    private @Nullable String meant(String key) {
        return explaining ? ValueSuggestion.of(key, toml.written(key)).orElse(null) : null;
    }

    private @Nullable JsonNode value(ConfigKey key) {
        return toml.root().get(key.key());
    }
}
