package dev.weft.agent.cli.command;

import picocli.CommandLine.Option;

/** The option of every command whose change the rules' expectations can refuse. */
public final class OverrideOption {
    @Option(names = "--override", description = "Sign even if that breaks an expect line of the rules.")
    private boolean override;

    public boolean isGiven() {
        return override;
    }

    /** The path of a request, with this option. */
    public String on(String path) {
        return override ? path + "?override=true" : path;
    }
}
