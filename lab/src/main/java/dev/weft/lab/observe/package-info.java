/** {@code ./run observe}: runs scenarios on a small mesh and reports the observed behaviour. */
@NullMarked
package dev.weft.lab.observe;

import org.jspecify.annotations.NullMarked;
