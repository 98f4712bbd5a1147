/** Fakes and fixtures shared by several tests. */
@NullMarked
package dev.weft.agent.testing;

import org.jspecify.annotations.NullMarked;
