package dev.weft.chat.cli;

import picocli.CommandLine.IVersionProvider;

/** Provides the program's version. */
final class Version implements IVersionProvider {
    /** The version that the build wrote into the jar. */
    static String text() {
        String version = WeftChat.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }

    @Override
    public String[] getVersion() {
        return new String[] {"weft-chat " + text()};
    }
}
