package dev.weft.agent.config;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The program to run when members join, leave or fail.
 *
 * @param program null: none
 * @param user the user to run it as if the agent is root; under systemd the unit {@code weft-event@NAME} sets the user
 */
public record HookSettings(@Nullable Path program, String user) {
    static final String DEFAULT_USER = "nobody";
}
