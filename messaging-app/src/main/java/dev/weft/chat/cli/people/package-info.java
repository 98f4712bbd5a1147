/** The command that links the machines of one person. */
@NullMarked
package dev.weft.chat.cli.people;

import org.jspecify.annotations.NullMarked;
