package dev.weft.agent.plane;

import dev.weft.agent.config.PlaneSettings;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.controlplane.planes.PlaneChoice;
import dev.weft.controlplane.planes.PlaneKind;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The control plane choice, persisted in the state folder.
 *
 * @param choice the last plane chosen
 * @param settings the settings at that time; if they have changed since, they take precedence
 * @param followedMillis the time of the last network-wide order that this machine followed, or of a local override
 * @param order the network-wide order that this machine issued; null if none
 */
record StoredPlaneChoice(
        PlaneChoice choice,
        String settings,
        long followedMillis,
        @Nullable PlaneOrder order) {
    private static final String FILE = "plane.properties";
    private static final String ORDER = "order.";
    private static final int MAX_BYTES = 4_096;

    static StoredPlaneChoice of(
            PlaneChoice choice, PlaneSettings settings, long followedMillis, @Nullable PlaneOrder order) {
        return new StoredPlaneChoice(choice, settings.toString(), followedMillis, order);
    }

    /**
     * Reads the stored choice. Falls back to the settings if there is none or they have changed since.
     *
     * @throws StoreException if the file is damaged
     */
    static StoredPlaneChoice read(Path stateFolder, PlaneSettings settings) {
        Path file = stateFolder.resolve(FILE);
        PlaneChoice ofSettings = settings.choice(settings.plane());
        if (Files.notExists(file)) {
            return of(ofSettings, settings, 0, null);
        }
        try {
            StoredPlaneChoice noted = parse(new String(SecretFiles.read(file, MAX_BYTES), StandardCharsets.UTF_8));
            return noted.settings().equals(settings.toString())
                    ? noted
                    : of(ofSettings, settings, noted.followedMillis(), noted.order());
        } catch (IOException | IllegalArgumentException e) {
            throw new StoreException(
                    file + " is damaged (" + e.getMessage() + "). Nothing was changed. Restore it from a backup, or"
                            + " delete it: the agent then starts with the control plane of its settings, and 'weft"
                            + " plane use' chooses another.",
                    e);
        }
    }

    void write(Path stateFolder) {
        Properties lines = new Properties();
        lines.setProperty("plane", choice.kind().word());
        CoordinatorAddress coordinator = choice.coordinator();
        if (coordinator != null) {
            lines.setProperty("coordinator", coordinator.place());
            lines.setProperty("coordinatorKey", coordinator.key());
        }
        if (choice.membersFile() != null) {
            lines.setProperty("membersFile", choice.membersFile().toString());
        }
        lines.setProperty("settings", settings);
        lines.setProperty("followedMillis", Long.toString(followedMillis));
        if (order != null) {
            order.attributes().forEach((key, value) -> lines.setProperty(ORDER + key, value));
        }
        StringWriter text = new StringWriter();
        try {
            lines.store(text, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // Sorting puts a required line last, so that a truncated file never looks complete.
        String sorted = text.toString().lines().sorted().collect(Collectors.joining("\n", "", "\n"));
        SecretFiles.write(stateFolder.resolve(FILE), sorted.getBytes(StandardCharsets.UTF_8));
    }

    private static StoredPlaneChoice parse(String text) throws IOException {
        if (!text.endsWith("\n")) {
            throw new IllegalArgumentException(text.isEmpty() ? "it is empty" : "its last line is incomplete");
        }
        Properties lines = new Properties();
        lines.load(new StringReader(text));
        Map<String, String> order = new TreeMap<>();
        lines.stringPropertyNames().stream()
                .filter(key -> key.startsWith(ORDER))
                .forEach(key -> order.put(key.substring(ORDER.length()), lines.getProperty(key)));
        String plane = required(lines, "plane");
        String settings = required(lines, "settings");
        long followedMillis = Long.parseLong(required(lines, "followedMillis"));
        StoredPlaneChoice noted = new StoredPlaneChoice(
                choice(plane, lines),
                settings,
                followedMillis,
                PlaneOrder.of(order).orElse(null));
        if (!noted.choice().kind().word().equals(plane)) {
            throw new IllegalArgumentException("its lines name different control planes");
        }
        if (!order.equals(noted.order == null ? Map.of() : noted.order.attributes())) {
            throw new IllegalArgumentException("its order for all machines is incomplete");
        }
        return noted;
    }

    private static String required(Properties lines, String key) {
        String value = lines.getProperty(key);
        if (value == null) {
            throw new IllegalArgumentException("the line '" + key + "' is missing");
        }
        return value;
    }

    private static PlaneChoice choice(String plane, Properties lines) {
        String coordinator = lines.getProperty("coordinator");
        String coordinatorKey = lines.getProperty("coordinatorKey");
        String membersFile = lines.getProperty("membersFile");
        if (coordinator != null && coordinatorKey != null) {
            return PlaneChoice.ofCoordinator(CoordinatorAddress.parse(coordinator, coordinatorKey));
        }
        return membersFile != null
                ? PlaneChoice.ofFile(Path.of(membersFile))
                : new PlaneChoice(PlaneKind.parse(plane), null, null);
    }
}
