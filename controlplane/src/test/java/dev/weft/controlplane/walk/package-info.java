/**
 * A random walk over the life of a whole network, and the model that judges it. The simulator and the lab both take it.
 */
package dev.weft.controlplane.walk;
