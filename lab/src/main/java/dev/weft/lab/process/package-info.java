/** The processes and folders that a lab consists of. */
@NullMarked
package dev.weft.lab.process;

import org.jspecify.annotations.NullMarked;
