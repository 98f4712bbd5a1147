/** The names in {@code .weft}, and how they reach the hosts file, SSH and systemd-resolved on this machine. */
@NullMarked
package dev.weft.agent.hosts;

import org.jspecify.annotations.NullMarked;
