package dev.weft.agent.world;

/** What a command did. */
public record Printed(int exitCode, String out, String err) {
    public boolean succeeded() {
        return exitCode == 0;
    }

    public String all() {
        return err + out;
    }
}
