package dev.weft.agent.path;

import dev.weft.controlplane.DataPath;

/** What the {@link PathCore} has found, for the control plane and for the sources of {@link Hints}. */
public record PathReport(DataPath path, OuterEndpoints outer) {
    public static final PathReport NONE = new PathReport(DataPath.NONE, OuterEndpoints.UNKNOWN);
}
