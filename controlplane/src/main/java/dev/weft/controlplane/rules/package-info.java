/** Access rules: their syntax, whose rules bind whom, and which ports one member may reach on another. */
@NullMarked
package dev.weft.controlplane.rules;

import org.jspecify.annotations.NullMarked;
