/** Edits of the access rules: the version that they begin from, merges, and slips. Nothing here signs or does I/O. */
@NullMarked
package dev.weft.agent.rules.edit;

import org.jspecify.annotations.NullMarked;
