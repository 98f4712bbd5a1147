package dev.weft.agent.daemon;

import dev.weft.agent.announcement.FactsSource;
import dev.weft.agent.diagnosis.Causes;
import dev.weft.agent.diagnosis.ClockFindings;
import dev.weft.agent.diagnosis.CloneWatch;
import dev.weft.agent.diagnosis.Diagnosis;
import dev.weft.agent.diagnosis.GuestFindings;
import dev.weft.agent.diagnosis.RoutingFindings;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.link.Cause;
import dev.weft.agent.link.Links;
import dev.weft.agent.os.Clock;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.network.InterfaceNames;
import dev.weft.agent.portmap.NatKind;
import dev.weft.agent.reconcile.InterfaceStatus;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.account.JournalFile;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.command.Remedy;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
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

    private static void ofRouting(Diagnosis diagnosis, Snapshot snapshot, Reconciler reconciler, Links links) {
        diagnosis.add(RoutingFindings.ofOffers(snapshot));
        diagnosis.add(GuestFindings.of(snapshot, Clock.system().epochSeconds()));
        diagnosis.add(RoutingFindings.ofExit(
                reconciler.settings().exit().in(snapshot.view()),
                reconciler.status().routing(),
                links));
    }

    static List<Finding> traced(List<Finding> findings, AgentDaemon.Parts parts, Links links) {
        List<NodeId> exits =
                parts.reconciler().settings().exit().in(links.snapshot().view());
        String mesh = parts.facts().config().interfaceName();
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

    static void ofFiles(Diagnosis diagnosis, RunningSettings settings) {
        diagnosis.add(settings.findings());
        diagnosis.restored(settings.paths().stateFolder(), Clock.system().epochSeconds());
        Path phrase = settings.paths().recoveryPhraseFile().toAbsolutePath();
        if (Files.exists(phrase)) {
            diagnosis.add(List.of(Code.PHRASE_ON_DISK
                    .found("the recovery phrase is still in " + phrase
                            + ", where anybody who steals this machine would find it")
                    .mendedBy(Remedy.here("To see it", Remedy.quoted(List.of("cat", phrase.toString())))
                            .and(Remedy.here(
                                    "When you have written it down",
                                    Remedy.quoted(List.of("rm", phrase.toString())))))));
        }
    }

    static void collect(Diagnosis diagnosis, AgentDaemon.Parts parts, List<InetAddress> addresses, Links links) {
        ControlPlane controlPlane = parts.controlPlane();
        InterfaceStatus status = parts.reconciler().status();
        diagnosis
                .add(CloneWatch.findings(links.snapshot(), parts.facts().runsTwice()))
                .tunnels(links, parts.facts().listenPort(), parts.routes().last());
        diagnosis.members(status.skipped(), controlPlane.closedPorts(), controlPlane.namesakes());
        FactsSource facts = parts.facts();
        // Members see a cloned machine at the address of its copy, which looks like a NAT.
        if (facts.config().publicEndpoint() == null && !facts.runsTwice()) {
            // A server with several addresses may be seen at one that it does not announce.
            List<Endpoint> sightings = controlPlane.snapshot().reach().sightings().stream()
                    .filter(seen -> !addresses.contains(seen.address()))
                    .toList();
            diagnosis.add(Code.BEHIND_NAT, NatKind.of(sightings, facts.listenPort(), facts.mapping()));
        }
        if (facts.isRelay() && !facts.config().relay()) {
            diagnosis.add(
                    Code.RELAYS_BY_DEFAULT,
                    "this machine relays for members without a direct path, and cannot read their traffic");
        }
        diagnosis.add(ClockFindings.of(
                links.snapshot(), Instant.ofEpochSecond(Clock.system().epochSeconds())));
        diagnosis.hostsFile(parts.names().problem());

        ofRouting(diagnosis, controlPlane.snapshot(), parts.reconciler(), links);
        diagnosis.add(Code.PLANE_STALE, parts.planes().state().trouble());
    }
}
