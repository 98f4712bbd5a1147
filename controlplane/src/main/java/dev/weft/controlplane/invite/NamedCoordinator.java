package dev.weft.controlplane.invite;

/**
 * The coordinator used by an invite's issuer, as written in its settings. A joining machine starts with this
 * coordinator.
 *
 * @param place host and port
 * @param key the key that identifies it
 */
public record NamedCoordinator(String place, String key) {
    static final int MAX_PLACE_LENGTH = 262;
    static final int MAX_KEY_LENGTH = 64;

    public NamedCoordinator {
        if (place.isEmpty() || place.length() > MAX_PLACE_LENGTH || key.isEmpty() || key.length() > MAX_KEY_LENGTH) {
            throw new IllegalArgumentException("an invalid coordinator address or key: " + place + " " + key);
        }
    }
}
