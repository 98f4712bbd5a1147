package dev.weft.agent.os.network;

/**
 * Something changed on this machine's network.
 *
 * @param index of the interface; 0 when there is none, or several
 * @param name the interface name, which the kernel reports only if the interface itself changed; otherwise empty
 * @param isLost whether changes were lost, so that anything may have changed
 */
public record NetworkChange(int index, String name, boolean isLost) {
    public static final NetworkChange LOST = new NetworkChange(0, "", true);

    /** Whether the change may affect that interface. */
    public boolean concerns(String interfaceName, int interfaceIndex) {
        return isLost || name.equals(interfaceName) || (index != 0 && index == interfaceIndex);
    }
}
