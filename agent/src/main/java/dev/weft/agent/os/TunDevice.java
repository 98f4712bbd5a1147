package dev.weft.agent.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** The device through which wireguard-go makes its interface. */
public final class TunDevice {
    public static final Path PATH = Path.of("/dev/net/tun");

    private TunDevice() {}

    /** Why this process cannot use it, and the remedy. Only opening it shows whether a container may. */
    public static Optional<String> problem(Path device) {
        try {
            Files.newByteChannel(device, StandardOpenOption.READ, StandardOpenOption.WRITE)
                    .close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("this kernel has no WireGuard, and wireguard-go needs " + device
                    + (e instanceof NoSuchFileException
                            ? ", which is missing: run 'modprobe tun'"
                            : ", which cannot be opened: see that it has the mode 666 and that the module tun is loaded")
                    + ", or, in a container, have the host pass the device in");
        }
    }
}
