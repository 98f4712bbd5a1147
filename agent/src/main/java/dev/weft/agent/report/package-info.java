/** The report that a user sends with a fault: what it asks the machine, and what it hides. */
@NullMarked
package dev.weft.agent.report;

import org.jspecify.annotations.NullMarked;
