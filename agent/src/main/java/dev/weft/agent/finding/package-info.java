/** The vocabulary of the diagnosis: every kind of finding, with its severity, its cause and its remedy. */
@NullMarked
package dev.weft.agent.finding;

import org.jspecify.annotations.NullMarked;
