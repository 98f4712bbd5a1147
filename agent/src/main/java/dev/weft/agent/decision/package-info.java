/** The one way by which a user's decision is built, shown, checked and signed. */
@NullMarked
package dev.weft.agent.decision;

import org.jspecify.annotations.NullMarked;
