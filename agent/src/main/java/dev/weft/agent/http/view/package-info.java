/** The agent state that the HTTP interface needs, and its conversion to responses. */
@NullMarked
package dev.weft.agent.http.view;

import org.jspecify.annotations.NullMarked;
