package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import java.util.ArrayList;
import java.util.List;

/**
 * Entries received from the coordinator. The ledger's owner verifies them; obviously invalid ones are filtered out
 * here, because they indicate a faulty coordinator.
 *
 * @param entries the entries that may be valid
 * @param fault explains to the user why other entries were dropped; empty if none were
 */
record ReceivedEntries(List<Entry> entries, String fault) {
    static ReceivedEntries of(List<byte[]> wires, NetworkId network) {
        List<Entry> entries = new ArrayList<>();
        String fault = "";
        for (byte[] wire : wires) {
            try {
                Entry entry = Entry.decode(wire, LedgerLimits.MAX_ENTRY_BYTES);
                if (isForeign(entry, network)) {
                    fault = "the coordinator offers members of another network ("
                            + entry.author().shortText() + "): they are rejected";
                } else {
                    entries.add(entry);
                }
            } catch (MalformedException | IllegalArgumentException e) {
                fault = "the coordinator offers malformed entries: they are rejected";
            }
        }
        return new ReceivedEntries(entries, fault);
    }

    private static boolean isForeign(Entry entry, NetworkId network) {
        if (entry.sequence() != 1) {
            return false;
        }
        Event event = EventCodec.decode(entry);
        return event instanceof Event.Genesis
                ? !NetworkId.of(entry.wire()).equals(network)
                : event instanceof Event.Admission joining
                        && !joining.invite().network().equals(network);
    }
}
