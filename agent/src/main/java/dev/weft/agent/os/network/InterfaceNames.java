package dev.weft.agent.os.network;

/** The names of the interfaces that come with a mesh interface. */
public final class InterfaceNames {
    private static final int MAX_LENGTH = 15;

    private InterfaceNames() {}

    /** The interface on which its guests arrive. */
    public static String forGuests(String meshInterface) {
        String name = meshInterface + "-guests";
        return name.length() <= MAX_LENGTH ? name : "guests-" + Integer.toHexString(meshInterface.hashCode());
    }
}
