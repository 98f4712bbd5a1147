package dev.weft.agent.dns;

import dev.weft.agent.hosts.DomainConsent;
import java.util.function.BooleanSupplier;

/**
 * What this machine has decided about its DNS queries.
 *
 * @param isStrict whether a query should fail rather than bypass the network's servers
 * @param usesExit whether an exit is chosen, working or not
 */
public record DnsSettings(DomainConsent consent, boolean isStrict, BooleanSupplier usesExit) {
    public static final DnsSettings DEFAULT = new DnsSettings(DomainConsent.NONE, false, () -> false);
}
