package dev.weft.controlplane.planes;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.coordinator.CoordinatorClient;
import dev.weft.controlplane.coordinator.CoordinatorException;
import dev.weft.controlplane.coordinator.Preview;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Replay;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.underlay.Underlay;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares another control plane's data with this machine's ledger, without changing anything. */
final class Comparer {
    private final NodePlane node;
    private final Underlay underlay;

    Comparer(NodePlane node, Underlay underlay) {
        this.node = node;
        this.underlay = underlay;
    }

    /**
     * Queries the other plane's source.
     *
     * @throws ControlPlaneException when the source cannot be used
     */
    PlaneComparison compare(PlaneChoice choice) {
        LedgerCopy held = held();
        CoordinatorAddress coordinator = choice.coordinator();
        Path file = choice.membersFile();
        if (coordinator != null) {
            return withCoordinator(choice, coordinator, held);
        } else if (file != null) {
            return withFile(choice, file, held);
        }
        return new PlaneComparison(choice, null, held.view().members().size(), List.of(), List.of());
    }

    private LedgerCopy held() {
        return Surroundings.current().result(node.ledger(), Surroundings.FOREVER);
    }

    private PlaneComparison withCoordinator(PlaneChoice choice, CoordinatorAddress coordinator, LedgerCopy held) {
        Preview preview;
        try {
            preview = CoordinatorClient.preview(
                    coordinator, underlay, node.keys(), held.view().network(), new NodeEntries(node));
        } catch (CoordinatorException e) {
            throw new ControlPlaneException(String.valueOf(e.getMessage()), e);
        }
        // The coordinator receives any entries it lacks before the switch.
        return new PlaneComparison(choice, null, preview.members(), changes(held, preview.missingHere()), List.of());
    }

    private static PlaneComparison withFile(PlaneChoice choice, Path file, LedgerCopy held) {
        MembersFile members = StaticPlane.read(file, held.view().network());
        Set<NodeId> authors = members.entries().stream().map(Entry::author).collect(Collectors.toSet());
        List<String> lacks = held.view().members().stream()
                .filter(member -> MemberNames.isCurrent(member) && !authors.contains(member.id()))
                .map(Member::name)
                .toList();
        return new PlaneComparison(
                choice, members.exportedAt(), authors.size(), changes(held, members.entries()), lacks);
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private static List<MemberChange> changes(LedgerCopy held, List<Entry> others) {
        Set<Entry> all = new LinkedHashSet<>(held.entries());
        if (!all.addAll(others)) {
            return List.of();
        }
        View after = Replay.view(held.view().network(), new BouncyCastleCrypto(), held.self(), all);
        List<MemberChange> changes = new ArrayList<>();
        for (Member member : after.members()) {
            text(held.view().member(member.id()), member)
                    .ifPresent(text -> changes.add(new MemberChange(member.id(), member.name(), text)));
        }
        for (Member member : held.view().members()) {
            if (MemberNames.isCurrent(member) && after.member(member.id()).isEmpty()) {
                changes.add(new MemberChange(member.id(), member.name(), "was removed"));
            }
        }
        return changes;
    }

    private static Optional<String> text(Optional<Member> before, Member after) {
        if (before.isEmpty()) {
            return MemberNames.isCurrent(after) ? Optional.of("joins") : Optional.empty();
        }
        Member known = before.get();
        List<String> texts = new ArrayList<>();
        if (MemberNames.isCurrent(known) && !MemberNames.isCurrent(after)) {
            texts.add(after.status() == MemberStatus.LEFT ? "has left" : "was removed");
        }
        if (!known.wireguardKey().equals(after.wireguardKey())) {
            texts.add("has another WireGuard key");
        }
        if (!Objects.equals(known.meshIp4(), after.meshIp4())) {
            texts.add("has another mesh address");
        }
        if (!known.endpoints().equals(after.endpoints())) {
            texts.add("is reached elsewhere");
        }
        if (!known.name().equals(after.name())) {
            texts.add("has another name");
        }
        return texts.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", texts));
    }
}
