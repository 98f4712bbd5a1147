package dev.weft.chat.cli.command;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How the program was called. */
public interface Invocation {
    InputStream input();

    Map<String, String> environment();

    /** The selected chat's state folder, taking the subcommand's own options into account. */
    Path stateFolder(@Nullable Path option, @Nullable String instance);

    /** The name of the selected network on this machine. */
    String instance(@Nullable String option);
}
