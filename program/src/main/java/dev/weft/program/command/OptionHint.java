package dev.weft.program.command;

/** Lets a command's argument preprocessor explain the likely cause of an unknown option. */
public interface OptionHint {
    /** Text to append to the error message, including its leading space. */
    String ofUnknownOption();
}
