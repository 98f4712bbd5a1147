package dev.weft.controlplane.rules;

/** What a file says about the receivers that none of its allow lines names. */
public enum Default {
    /** They are closed like the others. */
    DENY,
    /** They stay open. */
    ALLOW,
    /** They stay open, because the text was signed without a word about them, as versions up to 0.8 sign. */
    UNSAID;

    /** The line as written in a file. */
    public String text() {
        return this == DENY ? "default deny" : "default allow";
    }
}
