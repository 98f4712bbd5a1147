package dev.weft.program.log;

/** The format of log lines. */
public enum LogFormat {
    /** {@code ts=… level=info event="…" key=value}, for people. */
    LOGFMT,
    /** One JSON object per line, for programs. */
    JSON
}
