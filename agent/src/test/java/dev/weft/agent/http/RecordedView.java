package dev.weft.agent.http;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.nodeplane.StoredEntries;
import java.io.DataInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;

/**
 * The ledger of one of 300 simulated nodes, after two members died and one left. The simulator's {@code ViewRecorder}
 * wrote it.
 */
final class RecordedView {
    private static final int MAX_ENTRY_BYTES = 1_024;

    private RecordedView() {}

    /** The members are called node0 to node299. */
    static LedgerCopy read() throws Exception {
        InputStream resource = Objects.requireNonNull(RecordedView.class.getResourceAsStream("mesh-of-300.gz"));
        try (DataInputStream file = new DataInputStream(new GZIPInputStream(resource))) {
            NodeId self = NodeId.fromBytes(file.readNBytes(NodeId.BYTES));
            NetworkId network = NetworkId.fromBytes(file.readNBytes(NetworkId.BYTES));
            int count = file.readInt();
            List<Entry> entries = new ArrayList<>(count);
            for (int index = 0; index < count; index++) {
                entries.add(Entry.decode(file.readNBytes(file.readUnsignedShort()), MAX_ENTRY_BYTES));
            }
            Ledger ledger = new Ledger(network, new StandInCrypto(), self);
            StoredEntries.fill(ledger, entries).ifPresent(misfit -> {
                throw new AssertionError("a recorded entry was rejected: " + misfit);
            });
            return Plain.ledger(self, ledger.view(), ledger.feeds().entries(), ledger.outcasts());
        }
    }
}
