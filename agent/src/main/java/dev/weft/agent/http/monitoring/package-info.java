/** Monitoring endpoints: metrics, health, and the members as Prometheus targets. */
@NullMarked
package dev.weft.agent.http.monitoring;

import org.jspecify.annotations.NullMarked;
