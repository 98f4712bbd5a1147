/**
 * The strict binary encoding (positional CBOR with one canonical form per value), and a reader for small JSON files.
 */
@NullMarked
package dev.weft.controlplane.encoding;

import org.jspecify.annotations.NullMarked;
