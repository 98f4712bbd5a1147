package dev.weft.chat.core.files;

import java.util.Locale;

/**
 * The progress of a file's download.
 *
 * @param here the number of bytes on this disk
 * @param problem why the download fails; empty when there is no problem
 */
public record FileState(Kind kind, long here, String problem) {
    /** The possible states. */
    public enum Kind {
        /** Complete, with a verified hash. */
        HERE,
        COMING,
        /** Wanted, but no connected peer has it. */
        WAITING,
        /** Offered, but not requested. */
        OFFERED,
        /** The user removed it. */
        REMOVED,
        /** It cannot be downloaded at present. */
        FAILED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
