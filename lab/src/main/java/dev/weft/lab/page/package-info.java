/** A lab's web page: each node's view, buttons that inject faults, and their effects. */
@NullMarked
package dev.weft.lab.page;

import org.jspecify.annotations.NullMarked;
