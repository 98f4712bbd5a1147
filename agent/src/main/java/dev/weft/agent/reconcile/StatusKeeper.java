package dev.weft.agent.reconcile;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Health;
import dev.weft.agent.kernel.Feature;
import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.kernel.Step;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.RouterAdvertisements;
import dev.weft.agent.path.StandingWish;
import dev.weft.agent.reconcile.desired.AccessTable;
import dev.weft.agent.reconcile.desired.WayCheck;
import dev.weft.agent.routing.DropWatch;
import dev.weft.agent.routing.Flow;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.rules.Applied;
import dev.weft.controlplane.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns what each pass has read back into findings, and into the status that the rest of the agent goes by. */
final class StatusKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

    private final Machine machine;
    private final Clock clock;
    private final boolean hasOwnRules;
    private final Health.Part readBack;
    private final Health.Part interrupted;
    private final DropWatch drops = new DropWatch();
    private volatile InterfaceStatus status;
    private boolean needsUpdates = true;

    StatusKeeper(Machine machine, Health health, boolean hasOwnRules, Clock clock) {
        this.machine = machine;
        this.clock = clock;
        this.hasOwnRules = hasOwnRules;
        this.readBack = health.register();
        this.interrupted = health.register();
        this.status = before(Applied.NOTHING);
    }

    private InterfaceStatus before(String decisions) {
        return new InterfaceStatus(
                new Applied(decisions, "", hasOwnRules, false), withoutRules(), null, null, List.of(), "");
    }

    private InterfaceStatus.Rules withoutRules() {
        return machine.filterTables().hasNft() ? InterfaceStatus.Rules.ABLE : InterfaceStatus.Rules.UNABLE;
    }

    InterfaceStatus status() {
        return status;
    }

    /** Holds until the first pass after the join, so that the end of the join takes one announcement. */
    void joining() {
        status = before(Service.APPLIED_JOINING);
    }

    /** A pass has ended before it could read anything back. */
    void interrupted(String reason) {
        needsUpdates = true;
        interrupted.set(List.of(Code.INTERFACE_BROKEN.found(reason)));
    }

    /** Whether the same result may give other findings next time, because packets are counted or a failure may end. */
    boolean needsUpdates() {
        return needsUpdates;
    }

    /** @param fileFailures why files of the state folder cannot be read or written; empty texts count as none */
    void update(PassResult result, Enforcement enforcement, StandingWish wish, List<String> fileFailures) {
        needsUpdates = true;
        Map<String, Long> counters = new HashMap<>();
        countingTables(result)
                .forEach(table -> counters.putAll(machine.network().filterCounters(table)));
        RoutingReport routing = new RoutingReport(
                result, dropped(counters), counters, new WayCheck(result.desired(), machine.network()::deviceFor));
        List<Finding> findings = new ArrayList<>();
        findings.add(Code.INTERFACE_BROKEN.found(result.failures().getOrDefault(Feature.MESH, "")));
        String unenforced = unenforced(result, enforcement.switchedOff());
        findings.add(Code.ENFORCEMENT_FAILED.found(unenforced));
        Optional.ofNullable(result.failures().get(Feature.RELAY))
                .ifPresent(reason -> findings.add(
                        Code.RELAY_FAILED.found("this relay cannot pass on the members' tunnels: " + reason)));
        Optional.ofNullable(result.failures().get(Feature.ADDRESSES))
                .ifPresent(reason -> findings.add(Code.ROUTING_FAILED.found(
                        "this machine cannot keep its local networks away from the mesh's addresses: " + reason)));
        findings.addAll(routing.findings(() -> RouterAdvertisements.local().endedByForwarding(List.of())));
        CollisionReport collision = new CollisionReport(result.desired().routing());
        findings.addAll(collision.findings());
        fileFailures.forEach(failure -> findings.add(Code.ROUTING_FAILED.found(failure)));

        boolean isBound = !result.desired().access().equals(AccessTable.NONE);
        InterfaceStatus.Rules bound =
                result.isInPlace(Feature.ACCESS) ? InterfaceStatus.Rules.ENFORCED : InterfaceStatus.Rules.UNABLE;
        status = new InterfaceStatus(
                enforcement.applied(hasOwnRules, !unenforced.isEmpty()),
                isBound ? bound : withoutRules(),
                routing.status(),
                wish,
                result.desired().mesh().skipped(),
                collision.announced());
        readBack.set(findings).forEach(finding -> log(finding, result));
        interrupted.clear();
        needsUpdates = !countingTables(result).isEmpty()
                || result.desired().routing().topology().forwards()
                || !result.desired().routing().carriers().isEmpty()
                || !fileFailures.stream().allMatch(String::isEmpty);
    }

    private static List<String> countingTables(PassResult result) {
        Footprint names = result.desired().routing().names();
        return Stream.of(names.routingTable(), names.relayTable())
                .filter(result.actual().tables()::containsKey)
                .toList();
    }

    private List<Flow.Counted> dropped(Map<String, Long> counters) {
        return drops.update(
                counters,
                counters.isEmpty() ? OptionalInt.empty() : machine.network().filterGeneration(),
                clock.monotonicMillis());
    }

    /** Why a removal or a rule is not in force, and what was done about it; empty if all are. */
    private static String unenforced(PassResult result, Set<Feature> switchedOff) {
        Footprint names = result.desired().routing().names();
        if (!switchedOff.isEmpty()) {
            boolean isOfMembers = switchedOff.contains(Feature.MESH);
            String name = isOfMembers ? names.meshInterface() : names.guestInterface();
            boolean isOff =
                    result.remaining().only(Step.LinkDown.class).findAny().isEmpty();
            return "this machine cannot apply the removal of "
                    + (isOfMembers ? "a member or the access rules" : "a guest")
                    + (isOff
                            ? ", so it has switched " + name + " off until it can"
                            : ", nor switch " + name + " off, so it may be OPEN to them")
                    + ": "
                    + String.join("; ", new LinkedHashSet<>(result.failures().values()));
        } else if (!result.desired().kernel().withoutTable().contains(Feature.ACCESS)
                || result.isInPlace(Feature.ACCESS)) {
            return "";
        }
        return (result.desired().access().equals(AccessTable.NONE)
                        ? "this machine cannot remove the access rules that no longer bind it: "
                        : "this machine cannot enforce the access rules that bind it, so it has cut off every member that"
                                + " they restrict: ")
                + result.failures().get(Feature.ACCESS);
    }

    private static void log(Finding finding, PassResult result) {
        String event = switch (finding.code()) {
            case ENFORCEMENT_FAILED ->
                result.desired().kernel().switchedOff().isEmpty() ? "access.cut-off" : "enforcement.failed";
            case ROUTING_FAILED -> "routing.failed";
            case RELAY_FAILED -> "relay.failed";
            case NETWORK_UNREACHABLE -> "routing.disconnected";
            default -> "";
        };
        if (!event.isEmpty()) {
            LOG.atError()
                    .addKeyValue("interface", result.desired().mesh().config().name())
                    .addKeyValue("reason", finding.evidence())
                    .log(event);
        }
    }
}
