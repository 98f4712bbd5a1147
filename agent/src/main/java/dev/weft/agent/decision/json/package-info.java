/** What a decision is asked with and answers, and the lists of what is decided, as JSON. */
@NullMarked
package dev.weft.agent.decision.json;

import org.jspecify.annotations.NullMarked;
