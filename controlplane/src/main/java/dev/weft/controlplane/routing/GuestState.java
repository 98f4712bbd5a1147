package dev.weft.controlplane.routing;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.util.Locale;

/** Whether a guest can connect. The lists, the previews and {@code weft explain} all go by this. */
public enum GuestState {
    VALID,
    EXPIRED,
    /** Its gateway is no longer a member. */
    ORPHANED,
    /** Its gateway has lost the key that the guest's configuration names. */
    STRANDED;

    public static GuestState of(Fact<Guest> fact, View view, long epochSeconds) {
        Guest guest = fact.value();
        if (guest.hasExpired(epochSeconds)) {
            return EXPIRED;
        } else if (!isMember(guest.gateway(), view)) {
            return ORPHANED;
        }
        return StrandedGuests.includes(guest, view) ? STRANDED : VALID;
    }

    private static boolean isMember(NodeId node, View view) {
        return view.member(node).filter(member -> !member.status().isGone()).isPresent();
    }

    /** The name for programs. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The state that programs know by this name, in words for people. */
    public static String text(String word) {
        return switch (word) {
            case "orphaned" -> "gateway is gone";
            case "stranded" -> "gateway lost its key";
            default -> word;
        };
    }

    /** Why the guest cannot connect; empty if it can. */
    public String cause(Guest guest) {
        return switch (this) {
            case VALID -> "";
            case EXPIRED -> "the guest " + guest.name() + " has expired";
            case ORPHANED ->
                "the machine that was the gateway of the guest " + guest.name()
                        + " has been replaced or revoked, or has left";
            case STRANDED ->
                "the gateway of the guest " + guest.name() + " has lost the key that its configuration names";
        };
    }

    /** The command with which an owner lets the guest connect again; empty if it can. */
    public String remedy(Guest guest, View view) {
        return switch (this) {
            case VALID -> "";
            case EXPIRED ->
                guest.hasShares()
                        ? "weft share HOST:PORT --with " + guest.name()
                        : "weft guest set " + guest.name() + " --expires 30d";
            case ORPHANED, STRANDED ->
                "weft guest renew " + guest.name()
                        + (isMember(view.inPlaceOf(guest.gateway()), view) ? "" : " --via GATEWAY");
        };
    }
}
