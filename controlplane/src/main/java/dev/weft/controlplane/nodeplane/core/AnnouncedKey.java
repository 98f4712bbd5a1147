package dev.weft.controlplane.nodeplane.core;

import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.identity.FirstKey;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a restored node from announcing a WireGuard key that it has retired, perhaps because it was stolen. The newer
 * key of its feed stays announced until the agent, which sees that key in the view, has made a fresh one.
 */
final class AnnouncedKey {
    private @Nullable FirstKey first;
    private @Nullable LocalFacts given;

    void give(LocalFacts facts) {
        given = facts;
    }

    Optional<LocalFacts> given() {
        return Optional.ofNullable(given);
    }

    /** The facts to announce; empty before any were given. */
    Optional<LocalFacts> facts(Optional<PublicKey32> inLedger) {
        LocalFacts facts = given;
        if (facts == null) {
            return Optional.empty();
        }
        PublicKey32 announced = inLedger.orElse(facts.wireguardKey());
        if (first == null) {
            first = new FirstKey(facts.wireguardKey(), announced);
        }
        return Optional.of(
                first.isRetired(facts.wireguardKey(), announced)
                        ? new LocalFacts(
                                facts.name(), announced, facts.endpoints(), facts.controlEndpoints(), facts.services())
                        : facts);
    }
}
