package dev.weft.controlplane.planes;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.coordinator.service.CoordinatorService;
import dev.weft.controlplane.coordinator.service.CoordinatorSettings;
import dev.weft.controlplane.coordinator.service.core.HeartbeatTimes;
import dev.weft.controlplane.planes.LoopbackMesh.Machine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Sets up each kind of control plane for a test's machines. */
public final class Choices implements AutoCloseable {
    private final Path folder;
    private final List<CoordinatorService> services = new ArrayList<>();

    public Choices(Path folder) {
        this.folder = folder;
    }

    public PlaneChoice of(PlaneKind kind, Machine exporter) throws IOException {
        return switch (kind) {
            case GOSSIP -> PlaneChoice.GOSSIP;
            case STATIC -> PlaneChoice.ofFile(LoopbackMesh.export(exporter, folder.resolve("members")));
            case COORDINATOR -> PlaneChoice.ofCoordinator(address(serve(exporter, 0)));
        };
    }

    CoordinatorService serve(Machine member, int port) {
        CoordinatorService service = CoordinatorService.start(new CoordinatorSettings(
                folder.resolve("coordinator"),
                Optional.of(member.planes().snapshot().view().network()),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                HeartbeatTimes.DEFAULT));
        services.add(service);
        return service;
    }

    static CoordinatorAddress address(CoordinatorService service) {
        return new CoordinatorAddress("127.0.0.1", service.address().getPort(), service.key());
    }

    /** The status of a running machine under this kind of plane. */
    static MemberStatus statusOfRunningMachine(PlaneKind kind) {
        return kind == PlaneKind.STATIC ? MemberStatus.UNKNOWN : MemberStatus.ALIVE;
    }

    @Override
    public void close() {
        services.forEach(CoordinatorService::close);
    }
}
