/** Command-line support shared by both programs: errors, typo suggestions and shell completions. */
@NullMarked
package dev.weft.program.command;

import org.jspecify.annotations.NullMarked;
