package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.Event.OldCheckpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** The bodies of checkpoints. */
final class CheckpointCodec {
    private static final long MAX_NUMBER = Long.MAX_VALUE - 2;

    private CheckpointCodec() {}

    /**
     * Each run of numbers is its distance from the one before, and its length. That takes far less room than they do.
     */
    static void encode(CborWriter writer, Checkpoint checkpoint) {
        List<Long> runs = new ArrayList<>();
        long last = 1;
        for (long number : checkpoint.kept()) {
            if (runs.isEmpty() || number != last + 1) {
                runs.addAll(List.of(number - last, 0L));
            }
            runs.set(runs.size() - 1, runs.getLast() + 1);
            last = number;
        }
        writer.array(3).array(runs.size());
        runs.forEach(writer::number);
        writer.end().number(checkpoint.expiredBeforeMillis()).number(checkpoint.lasting());
    }

    static Checkpoint decode(CborReader reader) throws MalformedException {
        List<Long> kept = new ArrayList<>();
        long last = 1;
        for (int left = reader.array(0, 2 * Checkpoint.MAX_KEPT) / 2; left > 0; left--) {
            long first = last + reader.number(1, MAX_NUMBER - Checkpoint.MAX_KEPT - last);
            last = first + reader.number(1, Checkpoint.MAX_KEPT - kept.size()) - 1;
            LongStream.rangeClosed(first, last).forEach(kept::add);
        }
        reader.end();
        return new Checkpoint(List.copyOf(kept), reader.number(0, Long.MAX_VALUE), reader.number(0, Long.MAX_VALUE));
    }

    static void encode(CborWriter writer, OldCheckpoint checkpoint) {
        writer.array(1).array(checkpoint.kept().size());
        checkpoint.kept().forEach(writer::number);
        writer.end();
    }

    static OldCheckpoint decodeOld(CborReader reader) throws MalformedException {
        List<Long> kept = new ArrayList<>();
        for (int left = reader.array(0, OldCheckpoint.MAX_KEPT); left > 0; left--) {
            kept.add(reader.number((kept.isEmpty() ? 1 : kept.getLast()) + 1, MAX_NUMBER));
        }
        reader.end();
        return new OldCheckpoint(List.copyOf(kept));
    }
}
