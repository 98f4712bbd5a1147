/** Collects metrics and writes them in Prometheus' text format, independently of what is measured. */
@NullMarked
package dev.weft.controlplane.metrics;

import org.jspecify.annotations.NullMarked;
