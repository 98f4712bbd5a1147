package dev.weft.controlplane.ledger;

import dev.weft.controlplane.Facts;
import dev.weft.controlplane.Owners;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.Ipv6Range;
import dev.weft.controlplane.identity.MeshAddresses;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.trust.RecoveryKeys;
import dev.weft.controlplane.ledger.trust.Replacements;
import java.net.Inet4Address;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Builds the view from what the ledger says of each node. */
final class Views {
    private Views() {}

    static View of(Ledger ledger, MeshAddresses meshAddresses) {
        Ipv6Range ipv6Range = new Ipv6Range(ledger.network());
        Genesis genesis = ledger.genesis().orElse(null);
        if (genesis == null) {
            return new View(
                    ledger.network(),
                    "",
                    Ipv4Range.DEFAULT,
                    ipv6Range,
                    List.of(),
                    List.of(),
                    Owners.UNKNOWN,
                    Facts.NONE,
                    Map.of());
        }
        Collection<NodeRecord> members = ledger.records();
        Map<NodeId, Inet4Address> addresses = meshAddresses.give(genesis.ipv4Range(), ledger.claims());
        Replacements replacements = ledger.trust().replacements();
        return new View(
                ledger.network(),
                genesis.networkName(),
                genesis.ipv4Range(),
                ipv6Range,
                replacements.inMembers(
                        members.stream()
                                .map(record -> record.shown(
                                        addresses.get(record.id()),
                                        ipv6Range,
                                        Contradictions.isReported(record.id(), ledger),
                                        ledger.times()))
                                .toList(),
                        ledger.self()),
                ledger.rules().stream().map(replacements::inRules).toList(),
                owners(ledger),
                ledger.retaggings().facts(),
                replacements.successors());
    }

    private static Owners owners(Ledger ledger) {
        RecoveryKeys recovery = ledger.recoveryKeys();
        return new Owners(
                ledger.founder().orElse(null),
                ledger.rights().owners(),
                recovery.signer(),
                recovery.exists(),
                recovery.isCommitted(),
                ledger.rights().changes());
    }
}
