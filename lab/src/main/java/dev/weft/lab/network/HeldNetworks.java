package dev.weft.lab.network;

import dev.weft.lab.process.LabException;
import dev.weft.lab.process.ProcessTable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The network namespaces of a lab that is being removed. They are held open because the kernel immediately reuses a
 * destroyed namespace's number, possibly for another lab.
 */
public final class HeldNetworks implements AutoCloseable {
    private final Map<String, FileChannel> held = new HashMap<>();
    private final String machine = ProcessTable.networkNamespace(
                    ProcessHandle.current().pid())
            .orElseThrow(() -> new LabException("cannot read /proc/self/ns/net"));

    /** Holds a process's network namespace, unless it is the machine's own or the process is gone. */
    public void hold(long pid) {
        String name = ProcessTable.networkNamespace(pid).orElse(machine);
        if (name.equals(machine) || held.containsKey(name)) {
            return;
        }
        try {
            FileChannel channel = FileChannel.open(Path.of("/proc/" + pid + "/ns/net"));
            // The process may have changed namespaces between the two reads.
            if (ProcessTable.networkNamespace(pid).filter(name::equals).isPresent()) {
                held.put(name, channel);
            } else {
                channel.close();
            }
        } catch (IOException e) {
            // The process is gone.
        }
    }

    public boolean contains(String name) {
        return held.containsKey(name);
    }

    @Override
    public void close() {
        for (FileChannel channel : held.values()) {
            try {
                channel.close();
            } catch (IOException e) {
                throw new LabException("cannot let go of a network: " + e.getMessage(), e);
            }
        }
    }
}
