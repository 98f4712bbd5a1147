/** The JSON request and response bodies of the agent's HTTP interface. */
@NullMarked
package dev.weft.agent.http.json;

import org.jspecify.annotations.NullMarked;
