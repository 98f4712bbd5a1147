package dev.weft.program.command;

import java.io.InputStream;
import java.util.Map;

/** A program's inputs other than its arguments; tests supply their own. */
public abstract class ProgramContext {
    protected final InputStream input;
    protected final Map<String, String> environment;

    protected ProgramContext(InputStream input, Map<String, String> environment) {
        this.input = input;
        this.environment = environment;
    }

    public InputStream input() {
        return input;
    }

    public Map<String, String> environment() {
        return environment;
    }
}
