/** The one verdict on the link to each member. Commands, findings, metrics and the page only render it. */
@NullMarked
package dev.weft.agent.link;

import org.jspecify.annotations.NullMarked;
