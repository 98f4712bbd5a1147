package dev.weft.simulator.scenario;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Entry;
import dev.weft.simulator.mesh.SimulatedNode;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/** Records {@code mesh-of-300.gz} for the tests of the agent's page, because simulating 300 nodes takes a minute. */
public final class ViewRecorder {
    private static final int MEMBERS = 300;
    private static final long LIMIT_MILLIS = 60_000;

    private ViewRecorder() {}

    /** Writes the file that the first argument names. */
    public static void main(String[] arguments) throws IOException {
        VirtualMesh mesh = new VirtualMesh(MEMBERS, MEMBERS, 0);
        mesh.bootAll();
        await(mesh.runUntil(() -> mesh.allShowAlive(MEMBERS), LIMIT_MILLIS), "all are alive");
        SimulatedNode leaving = mesh.nodes.get(MEMBERS - 1);
        mesh.leave(leaving);
        mesh.run(1_000);
        leaving.halt();
        for (SimulatedNode dying : mesh.nodes.subList(MEMBERS - 3, MEMBERS - 1)) {
            mesh.losePower(dying);
            await(mesh.runUntil(() -> mesh.allShow(dying, MemberStatus.DEAD), LIMIT_MILLIS), "one is dead");
        }
        SimulatedNode recorded = mesh.nodes.get(0);
        List<Entry> entries = recorded.core().ledger().feeds().entries();
        try (DataOutputStream file =
                new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(Path.of(arguments[0]))))) {
            file.write(recorded.id.toBytes());
            file.write(recorded.core().ledger().network().toBytes());
            file.writeInt(entries.size());
            for (Entry entry : entries) {
                file.writeShort(entry.wire().length);
                file.write(entry.wire());
            }
        }
    }

    private static void await(long tookMillis, String what) {
        if (tookMillis >= LIMIT_MILLIS) {
            throw new AssertionError("not within a minute: " + what);
        }
    }
}
