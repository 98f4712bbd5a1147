package dev.weft.agent.config;

import dev.weft.controlplane.identity.AtomicFile;
import dev.weft.controlplane.rules.OwnRules;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** One version of a settings file, from which others are made. They keep its comments, line ends and permissions. */
public final class SettingsFile {
    /** Up to version 0.6, the role wrote the whole file, with such a line. */
    private static final String ANSIBLE = "# Written by Ansible";

    private static final String ANSIBLE_KEYS = ANSIBLE + ", whose inventory sets: ";

    private final Path path;

    /** Null for a file that does not exist. */
    private final byte @Nullable [] bytes;

    private final String text;

    private SettingsFile(Path path, byte @Nullable [] bytes) {
        this.path = path;
        this.bytes = bytes;
        this.text = bytes == null ? "" : AgentConfigReader.text(path, bytes);
    }

    /** @throws ConfigException if it cannot be read as text; what the text says may be wrong */
    public static SettingsFile read(Path path) {
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            throw new ConfigException(path, List.of(SettingsFault.ofFile("it is not a regular file")));
        }
        return new SettingsFile(path, Files.notExists(path) ? null : AgentConfigReader.bytes(path));
    }

    /** Whether Ansible's next run would undo a change of this key. */
    public boolean belongsToAnsible(String key) {
        return keysOfAnsible().contains(key)
                || text.lines().anyMatch(line -> line.startsWith(ANSIBLE) && !line.startsWith(ANSIBLE_KEYS));
    }

    /** The keys that the inventory had at Ansible's last run. */
    public List<String> keysOfAnsible() {
        return text.lines()
                .filter(line -> line.startsWith(ANSIBLE_KEYS))
                .flatMap(line -> Stream.of(line.substring(ANSIBLE_KEYS.length()).split(", ")))
                .toList();
    }

    /** The version whose first line names these keys as Ansible's. */
    public SettingsFile withKeysOfAnsible(List<String> keys) {
        return withText((keys.isEmpty() ? "" : ANSIBLE_KEYS + String.join(", ", keys) + "\n")
                + text.replaceAll("(?m)^" + ANSIBLE + ".*\\n?", ""));
    }

    public boolean hasTextOf(SettingsFile other) {
        return text.equals(other.text);
    }

    /** The keys that it sets, as they are written. */
    public Set<String> keys() {
        return Statement.all(text).stream().map(Statement::key).collect(Collectors.toSet());
    }

    /** In file order; none if the agent would take it. */
    public List<SettingsFault> faults() {
        TomlTable toml = toml();
        AgentConfigReader.map(toml, "");
        return toml.faults();
    }

    /** @throws ConfigException if the agent would not take it */
    public AgentConfig config(String hostName) {
        TomlTable toml = toml();
        return AgentConfigReader.valid(path, toml, AgentConfigReader.map(toml, hostName));
    }

    /** Like {@link SettingValues#of}, with half of a coordinator's address too, which the agent ignores. */
    public Map<String, Object> values(String hostName) {
        Map<String, Object> values = SettingValues.of(config(hostName));
        for (ConfigKey half : List.of(ConfigKey.COORDINATOR, ConfigKey.COORDINATOR_KEY)) {
            values.replace(half.key(), "", toml().text(half, ""));
        }
        return values;
    }

    private TomlTable toml() {
        return new TomlTable(text, true);
    }

    /**
     * The version in which the key has this value. Whether it is valid is for the caller to ask.
     *
     * @param value null for the default
     * @throws ConfigException if another setting would change too, or the file would be too large
     */
    public SettingsFile with(String key, @Nullable Object value) {
        String edited = SettingsEdit.with(text, key, value);
        if (edited.equals(text)) {
            return this;
        }
        TomlText before = TomlText.parse(text, false);
        if (faults().isEmpty() && !without(key, before).equals(without(key, TomlText.parse(edited, false)))) {
            throw new ConfigException(
                    path, List.of(SettingsFault.ofFile("it is laid out so that only an editor can change " + key)));
        }
        return withText(edited);
    }

    private SettingsFile withText(String edited) {
        if (edited.equals(text)) {
            return this;
        }
        boolean hasCrLf = bytes != null && AgentConfigReader.saved(path, bytes).contains("\r\n");
        String whole = hasCrLf ? edited.replace("\n", "\r\n") : edited;
        return new SettingsFile(path, whole.getBytes(StandardCharsets.UTF_8));
    }

    /** The version with these access rules, in a table at its end. Whether it is valid is for the caller to ask. */
    public SettingsFile withRules(OwnRules rules) {
        String key = ConfigKey.RULES.key();
        StringBuilder edited = new StringBuilder();
        boolean isInTable = false;
        for (Statement statement : Statement.all(text.replaceAll("(?m)^[ \\t]*" + key + "\\.(allow|deny)", key))) {
            isInTable |= statement.isHeading();
            edited.append(
                    isInTable || statement.says(key)
                            ? statement.text().replaceAll("(?m)^(?![ \\t]*#).*\\n", "")
                            : statement.text());
        }
        edited.append("[" + key + "]\n");
        if (!rules.allow().isEmpty()) {
            edited.append(SettingValues.line("allow", rules.allow())).append('\n');
        }
        edited.append(SettingValues.line("deny", rules.deny())).append('\n');
        return new SettingsFile(path, edited.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static JsonNode without(String key, TomlText toml) {
        return toml.root().asObject().deepCopy().without(key);
    }

    /** The same content for another place. */
    public SettingsFile at(Path other) {
        return new SettingsFile(other, bytes);
    }

    /** Makes this the file's content, at once or not at all. A new file is readable by the service's user. */
    public void save() throws IOException {
        if (bytes != null) {
            makeFolder(path);
            AtomicFile.rewrite(path, bytes);
        } else if (Files.exists(path)) {
            Files.delete(path.toRealPath());
        }
    }

    /** Whoever reads a file to change it locks this one first. Only they can open it, so nobody else can hold it. */
    public static FileChannel openLock(Path file) throws IOException {
        makeFolder(file);
        return FileChannel.open(
                file.resolveSibling("." + file.getFileName() + ".lock"),
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    private static void makeFolder(Path file) throws IOException {
        Path folder = file.toAbsolutePath().resolveSibling("");
        if (Files.notExists(folder)) {
            Files.setPosixFilePermissions(
                    Files.createDirectories(folder), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }
}
