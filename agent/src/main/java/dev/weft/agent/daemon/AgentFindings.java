package dev.weft.agent.daemon;

import dev.weft.agent.announcement.OwnState;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.diagnosis.Causes;
import dev.weft.agent.diagnosis.ClockFindings;
import dev.weft.agent.diagnosis.CloneWatch;
import dev.weft.agent.diagnosis.GuestFindings;
import dev.weft.agent.diagnosis.MemberFindings;
import dev.weft.agent.diagnosis.PortFindings;
import dev.weft.agent.diagnosis.RestoreMark;
import dev.weft.agent.diagnosis.Risks;
import dev.weft.agent.diagnosis.RoutingFindings;
import dev.weft.agent.diagnosis.TunnelFindings;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.link.Cause;
import dev.weft.agent.link.Links;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.network.InterfaceNames;
import dev.weft.agent.portmap.NatKind;
import dev.weft.agent.reconcile.InterfaceStatus;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.rules.SignedRulesControl;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.account.JournalFile;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.time.Clock;
import dev.weft.program.command.Remedy;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Hands the facts from every part of the running agent to the check that it registers with its health. */
final class AgentFindings {
    private AgentFindings() {}

    /**
     * Gathers the evidence on the links.
     *
     * @param isCloned whether another machine runs with this one's keys
     * @param cutOff the members whose traffic another route takes
     */
    static Links links(
            AgentNode agent, Snapshot snapshot, Reconciler reconciler, boolean isCloned, Set<NodeId> cutOff) {
        Map<NodeId, Cause> obstacles = new HashMap<>();
        cutOff.forEach(member -> obstacles.put(member, Cause.ROUTE_CONFLICT));
        snapshot.view().members().stream()
                .filter(member -> isCloned || CloneWatch.runsTwice(member))
                .forEach(member -> obstacles.put(member.id(), Cause.CLONED));
        return new Links(
                snapshot,
                agent.planes().state().trouble().isEmpty(),
                reconciler.tunnels(),
                reconciler.paths().unreached(),
                agent.controlPlane().tunnelProbes(),
                obstacles);
    }

    static List<Finding> traced(List<Finding> findings, AgentDaemon.Parts parts, Links links) {
        List<NodeId> exits =
                parts.reconciler().settings().exit().in(links.snapshot().view());
        String mesh = parts.settings().config().interfaceName();
        // A route with several next hops names no device, and counts.
        List<String> own = List.of(mesh, InterfaceNames.forGuests(mesh));
        try {
            return new Causes(links, exits, findings, Clock.system().epochSeconds())
                    .trace(() -> parts.machine().routes().stream()
                            .filter(route -> !own.contains(route.device()))
                            .toList());
        } catch (MachineException e) {
            // The status must answer even if the kernel does not.
            return findings;
        }
    }

    static Finding ofJournal(JournalFile.Damage damage) {
        return Code.JOURNAL_DAMAGED
                .found("what this machine saw before its last start is missing, since " + damage.text())
                .mendedBy(Remedy.here(
                                "To give it up",
                                Remedy.quoted(List.of(
                                        "rm", damage.file().toAbsolutePath().toString())))
                        .and(Remedy.here("Then", "weft restart")));
    }

    private static List<Finding> ofFiles(AgentPaths paths) {
        List<Finding> found = new ArrayList<>();
        try {
            Enrolment.requireIntact(paths.stateFolder());
        } catch (StoreException | KeyFileException e) {
            found.add(Code.STATE_DAMAGED.found("the agent runs, but would not start again: " + e.getMessage()));
        }
        String phrase = paths.recoveryPhraseFile().toAbsolutePath().toString();
        if (Files.exists(paths.recoveryPhraseFile())) {
            found.add(Code.PHRASE_ON_DISK
                    .found("the recovery phrase is still in " + phrase
                            + ", where anybody who steals this machine would find it")
                    .mendedBy(Remedy.here("To see it", Remedy.quoted(List.of("cat", phrase)))
                            .and(Remedy.here("When you have written it down", Remedy.quoted(List.of("rm", phrase))))));
        }
        return found;
    }

    static List<Finding> of(AgentDaemon.Parts parts, SignedRulesControl rules, OwnState own, Links links) {
        Snapshot snapshot = links.snapshot();
        InterfaceStatus status = parts.reconciler().status();
        AgentConfig config = parts.settings().config();
        long now = Clock.system().epochSeconds();
        List<Finding> found = new ArrayList<>(CloneWatch.findings(snapshot, own.runsTwice()));
        found.addAll(
                TunnelFindings.of(links, config.listenPort(), parts.routes().last()));
        found.addAll(PortFindings.of(snapshot, parts.controlPlane().closedPorts()));
        found.addAll(MemberFindings.of(
                snapshot, status.skipped(), parts.controlPlane().namesakes()));
        // Members see a cloned machine at the address of its copy, which looks like a NAT.
        if (config.publicEndpoint() == null && !own.runsTwice()) {
            // A server with several addresses may be seen at one that it does not announce.
            List<Endpoint> sightings = snapshot.reach().sightings().stream()
                    .filter(seen -> !own.addresses().contains(seen.address()))
                    .toList();
            found.add(Code.BEHIND_NAT.found(NatKind.of(sightings, config.listenPort(), own.mapping())));
        }
        if (own.isRelay() && !config.relay()) {
            found.add(Code.RELAYS_BY_DEFAULT.found(
                    "this machine relays for members without a direct path, and cannot read their traffic"));
        }
        found.addAll(ClockFindings.of(snapshot, Instant.ofEpochSecond(now)));
        found.add(MemberFindings.ofHostsFile(parts.names().problem()));
        found.addAll(RoutingFindings.ofOffers(snapshot));
        found.addAll(GuestFindings.of(snapshot, now));
        found.addAll(RoutingFindings.ofExit(
                parts.reconciler().settings().exit().in(snapshot.view()), status.routing(), links));
        found.add(Code.PLANE_STALE.found(parts.planes().state().trouble()));
        rules.warnings().forEach(text -> found.add(Code.RULES_INEFFECTIVE.found(text)));
        rules.brokenExpectations().forEach(text -> found.add(Code.EXPECTATION_BROKEN.found(text)));
        Risks.needingATrip(snapshot).ifPresent(found::add);
        found.addAll(parts.settings().findings());
        found.addAll(RestoreMark.findings(parts.settings().paths().stateFolder(), snapshot, now));
        found.addAll(ofFiles(parts.settings().paths()));
        return found;
    }
}
