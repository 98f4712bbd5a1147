package dev.weft.agent.os.machine;

import dev.weft.agent.os.ChangesKernel;
import dev.weft.agent.os.CommandException;
import dev.weft.agent.wireguard.WireGuardSet;
import dev.weft.agent.wireguard.WireGuardState;
import java.nio.file.Path;

/** The WireGuard side of one interface. Every method fails with the {@link CommandException} of {@code wg}. */
public interface WireGuardDevice {
    /** The public key, the port and the peers. */
    WireGuardState read();

    /** Changes the port and the peers that the settings name, and leaves all else as it is. */
    @ChangesKernel
    void apply(WireGuardSet settings);

    /** Sets the key from a file; it never appears in a command's arguments. */
    @ChangesKernel
    void setPrivateKey(Path keyFile);

    /** Whether a process such as wireguard-go carries the packets. */
    boolean isInUserSpace();
}
