/** JSON reading and writing for both programs. */
@NullMarked
package dev.weft.program.json;

import org.jspecify.annotations.NullMarked;
