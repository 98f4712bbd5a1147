/** The time as passed to cores, and helpers that depend only on it: rate limits and retry delays. */
@NullMarked
package dev.weft.controlplane.time;

import org.jspecify.annotations.NullMarked;
