package dev.weft.program.command;

import java.io.InputStream;
import java.util.Map;

/** What a program is given besides its arguments; tests give it their own. */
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
