package dev.weft.agent.plane;

import dev.weft.agent.config.PlaneSettings;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.controlplane.planes.PlaneChoice;
import dev.weft.controlplane.planes.PlaneKind;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The control plane choice, persisted in the state folder.
 *
 * @param plane the last plane chosen
 * @param coordinator the coordinator's address; null for other planes
 * @param coordinatorKey the coordinator's key; null for other planes
 * @param membersFile the static plane's file; null for other planes
 * @param settings the settings at that time; if they have changed since, they take precedence
 * @param followedMillis the time of the last network-wide order that this machine followed, or of a local override
 * @param order the network-wide order that this machine issued; null if none
 */
record StoredPlaneChoice(
        String plane,
        @Nullable String coordinator,
        @Nullable String coordinatorKey,
        @Nullable String membersFile,
        String settings,
        long followedMillis,
        @Nullable PlaneOrder order) {
    private static final Logger LOG = LoggerFactory.getLogger(StoredPlaneChoice.class);
    private static final String FILE = "plane.properties";
    private static final String ORDER = "order.";
    private static final int MAX_BYTES = 4_096;

    static StoredPlaneChoice of(
            PlaneChoice choice, PlaneSettings settings, long followedMillis, @Nullable PlaneOrder order) {
        CoordinatorAddress coordinator = choice.coordinator();
        Path file = choice.membersFile();
        return new StoredPlaneChoice(
                choice.kind().word(),
                coordinator == null ? null : coordinator.place(),
                coordinator == null ? null : coordinator.key(),
                file == null ? null : file.toString(),
                settings.toString(),
                followedMillis,
                order);
    }

    /** Reads the stored choice. Falls back to the settings if there is none or they have changed since. */
    static StoredPlaneChoice read(Path stateFolder, PlaneSettings settings) {
        StoredPlaneChoice fresh = of(settings.choice(settings.plane()), settings, 0, null);
        try {
            StoredPlaneChoice noted = parse(SecretFiles.read(stateFolder.resolve(FILE), MAX_BYTES));
            return noted.settings().equals(fresh.settings())
                    ? noted
                    : of(settings.choice(settings.plane()), settings, noted.followedMillis(), noted.order());
        } catch (IOException | KeyFileException | IllegalArgumentException e) {
            LOG.debug("no control plane was noted", e);
            return fresh;
        }
    }

    void write(Path stateFolder) {
        Properties lines = new Properties();
        put(lines, "plane", plane);
        put(lines, "coordinator", coordinator);
        put(lines, "coordinatorKey", coordinatorKey);
        put(lines, "membersFile", membersFile);
        put(lines, "settings", settings);
        put(lines, "followedMillis", Long.toString(followedMillis));
        if (order != null) {
            order.attributes().forEach((key, value) -> put(lines, ORDER + key, value));
        }
        StringWriter text = new StringWriter();
        try {
            lines.store(text, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        SecretFiles.write(stateFolder.resolve(FILE), text.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static void put(Properties lines, String key, @Nullable String value) {
        if (value != null) {
            lines.setProperty(key, value);
        }
    }

    private static StoredPlaneChoice parse(byte[] text) throws IOException {
        Properties lines = new Properties();
        lines.load(new StringReader(new String(text, StandardCharsets.UTF_8)));
        Map<String, String> order = new TreeMap<>();
        lines.stringPropertyNames().stream()
                .filter(key -> key.startsWith(ORDER))
                .forEach(key -> order.put(key.substring(ORDER.length()), lines.getProperty(key)));
        return new StoredPlaneChoice(
                lines.getProperty("plane", ""),
                lines.getProperty("coordinator"),
                lines.getProperty("coordinatorKey"),
                lines.getProperty("membersFile"),
                lines.getProperty("settings", ""),
                Long.parseLong(lines.getProperty("followedMillis", "0")),
                PlaneOrder.of(order).orElse(null));
    }

    PlaneChoice choice() {
        if (coordinator != null && coordinatorKey != null) {
            return PlaneChoice.ofCoordinator(CoordinatorAddress.parse(coordinator, coordinatorKey));
        }
        return membersFile != null
                ? PlaneChoice.ofFile(Path.of(membersFile))
                : new PlaneChoice(PlaneKind.parse(plane), null, null);
    }
}
