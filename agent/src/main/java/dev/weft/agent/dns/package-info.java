/** The resolver for {@code .weft}, and {@code NameService}, which keeps everything about names up to date. */
@NullMarked
package dev.weft.agent.dns;

import org.jspecify.annotations.NullMarked;
