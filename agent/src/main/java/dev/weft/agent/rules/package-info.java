/** Shows, checks and signs access rules for the commands and the HTTP interface. */
@NullMarked
package dev.weft.agent.rules;

import org.jspecify.annotations.NullMarked;
