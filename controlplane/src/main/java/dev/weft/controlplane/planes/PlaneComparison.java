package dev.weft.controlplane.planes;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The effect of switching to another control plane.
 *
 * @param choice the other plane
 * @param asOf the time its data dates from; null when the data is current
 * @param members how many members it knows
 * @param changes usually none: identities, addresses and keys come from the same entries
 * @param lacks names of members known to this machine but not to that plane; they are kept in any case
 */
public record PlaneComparison(
        PlaneChoice choice, @Nullable Instant asOf, int members, List<MemberChange> changes, List<String> lacks) {
    public PlaneComparison {
        changes = List.copyOf(changes);
        lacks = List.copyOf(lacks);
    }
}
