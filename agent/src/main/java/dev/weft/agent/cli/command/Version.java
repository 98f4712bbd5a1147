package dev.weft.agent.cli.command;

import picocli.CommandLine.IVersionProvider;

/** The program's version. */
public final class Version implements IVersionProvider {
    /** The version that the build wrote into the jar. */
    public static String text() {
        String version = Version.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }

    /** The output of {@code weft --version}. */
    public static String line() {
        return "weft " + text();
    }

    @Override
    public String[] getVersion() {
        return new String[] {line()};
    }
}
