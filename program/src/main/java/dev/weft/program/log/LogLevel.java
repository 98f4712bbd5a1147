package dev.weft.program.log;

/** The lowest severity that is logged. */
public enum LogLevel {
    ERROR,
    WARN,
    INFO,
    DEBUG
}
