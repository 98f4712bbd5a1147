/** The JSON request and response bodies of the agent's HTTP interface, except those of decisions. */
@NullMarked
package dev.weft.agent.http.json;

import org.jspecify.annotations.NullMarked;
