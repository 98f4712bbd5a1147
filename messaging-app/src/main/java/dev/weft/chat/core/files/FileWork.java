package dev.weft.chat.core.files;

import dev.weft.chat.conversation.FileId;

/** A disk operation on a file. Operations run in order, and their results are reported to the exchange. */
public sealed interface FileWork {
    /** Reads a piece for a peer; reports to {@link FileExchange#read}. */
    record Read(long connection, FileId file, long offset, int length) implements FileWork {}

    /** Writes the next piece of a download; reports to {@link FileExchange#written}. */
    record Write(FileId file, long offset, byte[] bytes) implements FileWork {}

    /** Verifies the hash of a finished download; reports to {@link FileExchange#checked}. */
    record Check(FileId file, long size) implements FileWork {}

    /** Records that the user removed the file, so that it is not downloaded again automatically. */
    record Forget(FileId file) implements FileWork {}

    /** Deletes a file that is no longer offered or wanted. */
    record Remove(FileId file) implements FileWork {}
}
