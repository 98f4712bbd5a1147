package dev.weft.controlplane.coordinator.protocol;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import java.util.List;

/**
 * The heartbeat that a machine sends every second, with its position in the coordinator's updates.
 *
 * @param run the coordinator run that the positions refer to; a report that names another run merely requests the
 *     current one
 * @param seen the counter of the newest update received; later updates may still be in transit
 * @param digest the digest of all the machine's entries; if the coordinator's matches, it sends no entries and
 *     identifies machines by their {@link AuthorIndex}
 * @param entries how many entries of that run's log the machine has received
 * @param statuses the number of the last status change received
 * @param leaving whether the coordinator should stop tracking the machine's liveness
 * @param own the machine's own new entries, encoded
 */
public record Report(long run, long seen, long digest, long entries, long statuses, boolean leaving, List<byte[]> own) {
    public static final int MAX_ENTRIES = 16;

    /** The space available for entries. */
    public static final int ENTRY_BUDGET_BYTES = Datagram.MAX_PLAIN_BYTES - 50;

    public Report {
        own = List.copyOf(own);
    }

    public byte[] encode() {
        return CborWriter.write(writer -> writer.array(7)
                .fixed64(run)
                .number(seen)
                .fixed64(digest)
                .number(entries)
                .number(statuses)
                .bool(leaving)
                .list(own, writer::bytes)
                .end());
    }

    public static Report decode(byte[] bytes) throws MalformedException {
        return CborReader.read(bytes, Report::read, Report::encode);
    }

    private static Report read(CborReader reader) throws MalformedException {
        reader.array(7);
        Report report = new Report(
                reader.fixed64(),
                reader.number(0, Long.MAX_VALUE),
                reader.fixed64(),
                reader.number(0, Long.MAX_VALUE),
                reader.number(0, Long.MAX_VALUE),
                reader.bool(),
                readEntries(reader));
        reader.end();
        return report;
    }

    static List<byte[]> readEntries(CborReader reader) throws MalformedException {
        return reader.list(0, MAX_ENTRIES, item -> item.bytes(1, Datagram.MAX_PLAIN_BYTES));
    }
}
