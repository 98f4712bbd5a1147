package dev.weft.controlplane.routing;

import org.jspecify.annotations.Nullable;

/**
 * What an owner has chosen for a guest's configuration, so that a renewal can keep it.
 *
 * @param endpoint HOST or HOST:PORT; null for what the gateway announces
 * @param dns false if the device keeps its own DNS servers
 */
public record GuestOptions(@Nullable String endpoint, boolean dns) {
    /** Also stands for the choices that a version before 0.9 has not recorded. */
    public static final GuestOptions DEFAULT = new GuestOptions(null, true);
}
