/** What this machine tells the other members about itself. */
@NullMarked
package dev.weft.agent.announcement;

import org.jspecify.annotations.NullMarked;
