package dev.weft.simulator.chat;

import dev.weft.chat.conversation.FileId;
import dev.weft.chat.core.files.FileExchange;
import dev.weft.chat.core.files.FileWork;
import dev.weft.controlplane.time.Moment;
import java.io.ByteArrayOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** A simulated disk for files. It loses data only on request, and can be full or return corrupt data. */
final class FileDisk {
    final Map<FileId, byte[]> whole = new TreeMap<>();
    private final Map<FileId, ByteArrayOutputStream> coming = new TreeMap<>();
    private final Set<FileId> unwanted = new TreeSet<>();
    boolean isFull;
    boolean lies;

    static FileId idOf(byte[] content) {
        try {
            return FileId.fromBytes(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    /** Performs the work and returns a callback that reports the result to the exchange. */
    BiConsumer<FileExchange, Moment> carryOut(FileWork work) {
        if (work instanceof FileWork.Read read) {
            byte[] bytes = Arrays.copyOfRange(
                    whole.get(read.file()), (int) read.offset(), (int) read.offset() + read.length());
            bytes[0] = (byte) (bytes[0] + (lies ? 1 : 0));
            return (files, now) -> files.read(read.connection(), read.file(), read.offset(), bytes);
        }
        if (work instanceof FileWork.Write write) {
            return write(write);
        }
        if (work instanceof FileWork.Check check) {
            byte[] content = of(check.file()).toByteArray();
            boolean isRight = idOf(content).equals(check.file());
            coming.remove(check.file());
            if (isRight) {
                whole.put(check.file(), content);
            }
            return (files, now) -> files.checked(check.file(), isRight, now);
        }
        if (work instanceof FileWork.Forget forget) {
            unwanted.add(forget.file());
        }
        FileId removed = work instanceof FileWork.Forget forget ? forget.file() : ((FileWork.Remove) work).file();
        whole.remove(removed);
        coming.remove(removed);
        return (files, now) -> {};
    }

    private BiConsumer<FileExchange, Moment> write(FileWork.Write write) {
        ByteArrayOutputStream there = of(write.file());
        if (write.offset() == 0) {
            there.reset();
        }
        if (there.size() != write.offset()) {
            return (files, now) -> {};
        }
        if (isFull) {
            int size = there.size();
            return (files, now) -> files.failed(write.file(), size, "the disk is full", now);
        }
        there.writeBytes(write.bytes());
        long size = there.size();
        return (files, now) -> files.written(write.file(), size, now);
    }

    private ByteArrayOutputStream of(FileId file) {
        return coming.computeIfAbsent(file, id -> new ByteArrayOutputStream());
    }

    /** Simulates a daemon restart. A power loss truncates the partly received files. */
    void restarted(FileExchange files, boolean losesPower, Moment now) {
        whole.forEach((file, content) -> files.found(file, content.length, true));
        coming.forEach((file, bytes) -> {
            byte[] kept = bytes.toByteArray();
            bytes.reset();
            bytes.write(kept, 0, losesPower ? kept.length / 2 : kept.length);
            files.found(file, bytes.size(), false);
        });
        unwanted.forEach(files::unwanted);
        files.begin(now);
    }
}
