/** The operating system: programs, timers, privileges, the service manager. Programs are started only from here. */
@NullMarked
package dev.weft.agent.os;

import org.jspecify.annotations.NullMarked;
