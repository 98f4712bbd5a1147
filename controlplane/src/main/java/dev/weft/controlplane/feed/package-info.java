/** Signed, hash-chained entries, one feed per author, and their stores. Independent of membership. */
@NullMarked
package dev.weft.controlplane.feed;

import org.jspecify.annotations.NullMarked;
