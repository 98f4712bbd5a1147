/** Routes, exits and guests as values: who carries what, what fails, and what this machine has chosen. */
@NullMarked
package dev.weft.agent.routing;

import org.jspecify.annotations.NullMarked;
