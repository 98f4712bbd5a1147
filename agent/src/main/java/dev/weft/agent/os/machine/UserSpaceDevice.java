package dev.weft.agent.os.machine;

import dev.weft.agent.os.ChangesKernel;
import dev.weft.agent.wireguard.UserSpaceAnswer;
import dev.weft.agent.wireguard.WireGuardSet;
import dev.weft.agent.wireguard.WireGuardState;
import java.nio.file.Path;

/**
 * An interface of wireguard-go, which is read and changed over its socket without starting a process.
 *
 * @param fallback takes over when the socket fails: a dead process may have left it behind while the kernel has the
 *     interface, and otherwise {@code wg} says what is wrong
 */
record UserSpaceDevice(String name, UserSpaceWireGuard socket, UserSpaceAnswer parser, WireGuardDevice fallback)
        implements WireGuardDevice {
    @Override
    public WireGuardState read() {
        return socket.read(name).map(parser::parse).orElseGet(fallback::read);
    }

    @Override
    @ChangesKernel
    public void apply(WireGuardSet settings) {
        if (!socket.set(name, settings.lines())) {
            fallback.apply(settings);
        }
    }

    @Override
    @ChangesKernel
    public void setPrivateKey(Path keyFile) {
        if (!socket.setPrivateKey(name, KernelDevice.keyIn(keyFile))) {
            fallback.setPrivateKey(keyFile);
        }
    }

    @Override
    public boolean isInUserSpace() {
        return socket.read(name).isPresent();
    }
}
