/** The commands that look after this machine's agent: its settings, its start and its backup. */
@NullMarked
package dev.weft.agent.cli.machine;

import org.jspecify.annotations.NullMarked;
