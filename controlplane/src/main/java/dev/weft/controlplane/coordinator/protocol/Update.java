package dev.weft.controlplane.coordinator.protocol;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import java.util.List;

/**
 * A message from the coordinator to a machine, sent in response to a report and immediately after a change.
 *
 * @param answers the counter of the report that it answers; 0 when it answers none
 * @param notice information about the coordinator itself
 * @param digest the digest of all the coordinator's entries
 * @param own how much of the machine's own feed the coordinator holds
 * @param log the position of {@code entries} in the log of entries accepted since the coordinator started, and that
 *     log's length
 * @param statuses the liveness changes after a given number, and the total number of changes
 * @param entries the entries from the log
 */
public record Update(
        long answers, Notice notice, long digest, long own, Window log, StatusChanges statuses, List<byte[]> entries) {
    /** The space available for entries and statuses combined. */
    public static final int BUDGET_BYTES = Datagram.MAX_PLAIN_BYTES - 110;

    public Update {
        entries = List.copyOf(entries);
    }

    /** A notice about the coordinator or the machine. */
    public enum Notice {
        NONE(0),
        /** The coordinator cannot write to its store, so it accepts no entries. */
        CANNOT_STORE(1),
        /** The coordinator has stopped tracking the machine's liveness, as the machine requested. */
        FORGOTTEN(2);

        private final int code;

        Notice(int code) {
            this.code = code;
        }

        static Notice of(long code) {
            for (Notice notice : values()) {
                if (notice.code == code) {
                    return notice;
                }
            }
            return NONE;
        }
    }

    /**
     * A range of a log.
     *
     * @param from the number of items before the range
     * @param to the number of items up to the end of the range
     * @param all the total number of items
     */
    public record Window(long from, long to, long all) {
        public boolean hasMore() {
            return to < all;
        }

        void write(CborWriter writer) {
            writer.array(3).number(from).number(to).number(all).end();
        }

        static Window read(CborReader reader) throws MalformedException {
            reader.array(3);
            long from = reader.number(0, Long.MAX_VALUE);
            long to = reader.number(from, Long.MAX_VALUE);
            Window window = new Window(from, to, reader.number(to, Long.MAX_VALUE));
            reader.end();
            return window;
        }
    }

    public byte[] encode() {
        return CborWriter.write(writer -> {
            writer.array(7).number(answers).number(notice.code).fixed64(digest).number(own);
            log.write(writer);
            statuses.write(writer);
            writer.list(entries, writer::bytes).end();
        });
    }

    public static Update decode(byte[] bytes) throws MalformedException {
        return CborReader.read(bytes, Update::read, Update::encode);
    }

    private static Update read(CborReader reader) throws MalformedException {
        reader.array(7);
        Update update = new Update(
                reader.number(0, Long.MAX_VALUE),
                Notice.of(reader.number(0, 2)),
                reader.fixed64(),
                reader.number(0, Long.MAX_VALUE),
                Window.read(reader),
                StatusChanges.read(reader),
                Report.readEntries(reader));
        reader.end();
        return update;
    }
}
