/**
 * The client for the coordinator, a central service that stores and forwards entries and judges which members are
 * alive. The machine does not trust the coordinator, which can at worst be slow or unavailable.
 */
@NullMarked
package dev.weft.controlplane.coordinator;

import org.jspecify.annotations.NullMarked;
