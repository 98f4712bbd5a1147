package dev.weft.agent.access;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The devices of a walk, including those that only have a token so far. */
final class Cast {
    static final List<String> TAGS = List.of("family", "staff", "contractor");

    /**
     * The machines whose ports are probed. No step renames them, and only the revocation of a tag can remove the
     * router.
     */
    static final List<String> RECEIVERS = List.of(Machines.SERVER, Machines.ROUTER);

    private static final int SHORT_ID = 8;

    private final Map<String, Device> devices = new LinkedHashMap<>();

    /** A machine or a guest. */
    static final class Device {
        final String label;
        final String place;

        /** Empty until it has joined. */
        String id = "";

        String name = "";
        String token = "";
        String invite = "";

        /** The beginning of a guest's public key; empty for a machine. */
        String guestKey = "";

        /** The time since which a thief has it. */
        @Nullable
        String stolenSince;

        /** The command that made its token or its file; null for the first devices. */
        @Nullable
        Decision admission;

        /** Some command has reported that it lost a role. */
        boolean wasDeposed;

        /** It has been restored after that. */
        boolean isGhost;

        /** It has taken the name of another place, and no owner has run {@code rules adopt} for it. */
        boolean isNamesake;

        /** It has been probed at a time when no trial, partition or theft held anything back. */
        boolean hasArrived;

        Device(String label, String place) {
            this.label = label;
            this.place = place;
        }

        void connected(Network network, String guestName) {
            id = network.id(label);
            name = guestName;
            guestKey = GuestFile.read(network.machines().files().resolve(label + ".conf"))
                    .publicKey()
                    .toString()
                    .substring(0, SHORT_ID);
        }

        boolean isGuest() {
            return !guestKey.isEmpty();
        }
    }

    Device add(String label, String place) {
        Device device = new Device(label, place);
        devices.put(label, device);
        return device;
    }

    boolean has(String label) {
        return devices.containsKey(label);
    }

    Device get(String label) {
        return Objects.requireNonNull(devices.get(label), label);
    }

    Stream<Device> all() {
        return devices.values().stream();
    }

    /**
     * @param members what a machine lists
     * @param isIn whether, for all that this machine has been told, somebody holds a guest's place
     */
    Names namesAmong(JsonNode members, Predicate<String> isIn) {
        Map<String, String> current = new HashMap<>();
        for (JsonNode member : members.path("members")) {
            if (!List.of("left", "revoked").contains(member.path("status").asString())) {
                current.put(member.path("id").asString(), member.path("name").asString());
            }
        }
        return new Names(current, isIn);
    }

    /** Whom the words of one machine's output stand for. */
    final class Names {
        private final Map<String, String> current;
        private final Predicate<String> isIn;

        private Names(Map<String, String> current, Predicate<String> isIn) {
            this.current = current;
            this.isIn = isIn;
        }

        private boolean isCurrent(Device device) {
            return device.isGuest() ? isIn.test(device.place) : current.containsKey(device.id);
        }

        /** An id beats the name beside it, and a present holder of a name beats the former ones. */
        Set<String> devices(String text) {
            Set<String> found = new TreeSet<>();
            // The issuer of an invite is not the one who gets what the invite gives.
            for (String word :
                    Report.words(text.replaceAll("invite of \\S+", "").replaceAll("[\\w-]+ \\((\\w{8})\\)", "$1"))) {
                List<Device> named = all().filter(device -> !device.id.isEmpty()
                                && (word.contains(device.id.substring(0, SHORT_ID))
                                        || word.equals(current.getOrDefault(device.id, device.name))))
                        .toList();
                boolean isHeld = named.stream().anyMatch(this::isCurrent);
                named.stream()
                        .filter(device -> !isHeld || isCurrent(device))
                        .forEach(device -> found.add(device.label));
            }
            return found;
        }

        Set<String> guests(String name) {
            return labels(device -> device.isGuest() && device.name.equals(name));
        }

        Set<String> invited(String subject) {
            return labels(device -> !device.invite.isEmpty() && subject.startsWith(device.invite));
        }

        private Set<String> labels(Predicate<Device> which) {
            return all().filter(which).map(device -> device.label).collect(Collectors.toSet());
        }

        Set<String> places(String text) {
            return devices(text).stream().map(this::placeOf).collect(Collectors.toSet());
        }

        Set<String> allPlaces() {
            return all().map(device -> device.place).collect(Collectors.toSet());
        }

        Stream<String> heldPlaces() {
            return all().filter(this::isCurrent).map(device -> device.place);
        }

        String placeOf(String label) {
            return get(label).place;
        }

        String guestKey(String label) {
            return "key " + get(label).guestKey;
        }
    }
}
