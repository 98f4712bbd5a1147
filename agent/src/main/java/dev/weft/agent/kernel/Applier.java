package dev.weft.agent.kernel;

import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.wireguard.WireGuardSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out plans, and is the only class that changes the kernel. Neighbouring steps share one call of {@code wg},
 * {@code ip} or {@code nft}. A step that fails holds back what depends on it, and nothing else.
 */
public final class Applier {
    private static final Logger LOG = LoggerFactory.getLogger(Applier.class);

    private final Machine machine;

    /** The way in which a step reaches the kernel. */
    private enum Channel {
        WIREGUARD,
        IP,
        IPV4_RULES,
        IPV6_RULES,
        NFT,
        ALONE
    }

    /**
     * What became of a plan. Only reading the kernel again tells what it has now.
     *
     * @param done the steps that were taken without an error
     * @param failures the first of each feature
     * @param refusedTables the features whose table nft has refused, and why
     */
    public record Outcome(Plan done, Map<Feature, MachineException> failures, Map<Feature, String> refusedTables) {}

    /** The progress through one plan. */
    private static final class Progress {
        final List<Action> done = new ArrayList<>();
        final Map<Feature, MachineException> failures = new EnumMap<>(Feature.class);
        final Map<Feature, String> refusedTables = new EnumMap<>(Feature.class);
        final Set<Feature> unprepared = EnumSet.noneOf(Feature.class);
        boolean isClosed = true;

        /** Whether the step may be taken now; if not, it counts as missed. */
        boolean allows(Action action) {
            boolean waits = switch (action.phase()) {
                case CLOSE -> false;
                case CHANGE -> !isClosed && action.step() instanceof Step.SetTable;
                case OPEN -> !Collections.disjoint(action.feature().needs(), unprepared);
            };
            if (waits) {
                missed(action);
            }
            return !waits;
        }

        void missed(Action action) {
            if (action.phase() != Action.Phase.OPEN) {
                unprepared.add(action.feature());
            }
            if ((action.phase() == Action.Phase.CHANGE && action.step() instanceof Step.SetTable)
                    || (action.phase() == Action.Phase.CLOSE && action.step() instanceof Step.RemoveRule)) {
                // A stale routing table or routing rule would admit a new peer just as stale access rules would.
                unprepared.add(Feature.ACCESS);
            }
            isClosed &= action.phase() != Action.Phase.CLOSE;
        }
    }

    public Applier(Machine machine) {
        this.machine = machine;
    }

    /** Applies a plan without tables, and throws its first failure. */
    public void apply(Plan plan) {
        apply(plan, true, table -> "").failures().values().stream().findFirst().ifPresent(failure -> {
            throw failure;
        });
    }

    /**
     * Applies as much of a plan as can safely be applied.
     *
     * @param knowsPeers false if the mesh interface may have peers that the plan knows nothing of
     * @param elements the commands that must accompany a table, which depend on the moment when it is written
     */
    public Outcome apply(Plan plan, boolean knowsPeers, Function<Step.SetTable, String> elements) {
        Progress progress = new Progress();
        progress.isClosed = knowsPeers;
        List<Action> batch = new ArrayList<>();
        for (Action action : plan.actions()) {
            if (!batch.isEmpty() && !sharesCall(batch.get(0), action)) {
                attempt(batch, progress, elements);
                batch.clear();
            }
            batch.add(action);
        }
        attempt(batch, progress, elements);
        return new Outcome(new Plan(progress.done), progress.failures, progress.refusedTables);
    }

    /** Removes the held copies of the tables, as the end of the process would. */
    public void release(Ownership own) {
        machine.filterTables().release(own.tables().keySet());
    }

    private static boolean sharesCall(Action first, Action next) {
        Channel channel = channel(first.step());
        boolean hasSamePhase = first.phase() == next.phase();
        return channel == channel(next.step())
                && switch (channel) {
                    // WireGuard stops at the first error, so what opens never overtakes what closes.
                    case WIREGUARD -> first.device().equals(next.device());
                    // What may be forwarded, and who may send it, must change at the same instant.
                    case NFT ->
                        hasSamePhase && (first.phase() == Action.Phase.CHANGE || first.feature() == next.feature());
                    case IP, IPV4_RULES, IPV6_RULES ->
                        hasSamePhase
                                && first.feature() == next.feature()
                                && first.device().equals(next.device());
                    case ALONE -> false;
                };
    }

    private static Channel channel(Step step) {
        return switch (step) {
            case Step.SetKeyAndPort _, Step.OfPeer _ -> Channel.WIREGUARD;
            case Step.SetMtu _, Step.LinkUp _, Step.AddRoute _ -> Channel.IP;
            case Step.AddAddress _, Step.RemoveAddress _, Step.RemoveBootAddress _ -> Channel.IP;
            case Step.OfRule change -> change.rule().ipv4() ? Channel.IPV4_RULES : Channel.IPV6_RULES;
            case Step.SetTable _ -> Channel.NFT;
            case Step.AddTableRoute _, Step.RemoveTableRoute _, Step.SetSysctl _ -> Channel.ALONE;
            case Step.CreateInterface _, Step.RemoveInterface _, Step.LinkDown _ -> Channel.ALONE;
        };
    }

    private void attempt(List<Action> planned, Progress progress, Function<Step.SetTable, String> elements) {
        List<Action> batch = planned.stream().filter(progress::allows).toList();
        if (batch.isEmpty()) {
            return;
        }
        Channel channel = channel(batch.get(0).step());
        try {
            call(channel, batch, elements);
            progress.done.addAll(batch);
        } catch (MachineException e) {
            if (channel == Channel.WIREGUARD && batch.size() > 1) {
                LOG.atDebug().addKeyValue("error", e.getMessage()).log("wireguard.refused");
                // One peer that WireGuard refuses must not keep the others out.
                batch.forEach(action -> attempt(List.of(action), progress, elements));
                return;
            }
            batch.forEach(progress::missed);
            // Of tables that were refused together, the last gives way first; the access rules are tried without it.
            Feature feature = batch.getLast().feature();
            progress.failures.putIfAbsent(feature, e);
            if (channel == Channel.NFT) {
                progress.refusedTables.put(feature, String.valueOf(e.getMessage()));
            }
        }
    }

    private void call(Channel channel, List<Action> batch, Function<Step.SetTable, String> elements) {
        Plan plan = new Plan(batch);
        String device = batch.get(0).device();
        switch (channel) {
            case WIREGUARD -> configureWireGuard(device, plan);
            case IP -> machine.ip(List.of(), IpCommands.of(plan, device));
            case IPV4_RULES -> machine.ip(List.of("-4"), IpCommands.of(plan, device));
            case IPV6_RULES -> machine.ip(List.of("-6"), IpCommands.of(plan, device));
            case NFT ->
                machine.filterTables()
                        .write(
                                plan.only(Step.SetTable.class)
                                        .collect(Collectors.toMap(
                                                Step.SetTable::name,
                                                step -> step.table().text())),
                                plan.only(Step.SetTable.class).map(elements).collect(Collectors.joining()),
                                plan.where(action -> action.feature().isHeld())
                                        .only(Step.SetTable.class)
                                        .filter(step -> !step.table().text().isEmpty())
                                        .map(Step.SetTable::name)
                                        .collect(Collectors.toSet()));
            case ALONE -> take(batch.get(0).step(), device);
        }
    }

    private void take(Step step, String device) {
        switch (step) {
            case Step.SetSysctl set -> {
                switch (set.setting().kind()) {
                    case FORWARDING ->
                        machine.network().setForwarding(set.setting().device(), set.on());
                    case SOURCE_MARK ->
                        machine.network().setSourceMark(set.setting().device(), set.on());
                }
            }
            case Step.AddTableRoute add -> machine.network().setRoute(add.route(), add.source());
            case Step.RemoveTableRoute remove -> machine.network().removeRoute(remove.route());
            case Step.CreateInterface _ -> machine.createInterface(device);
            case Step.RemoveInterface _ -> machine.deleteInterface(device);
            default -> machine.switchOff(device);
        }
    }

    private void configureWireGuard(String device, Plan plan) {
        WireGuardSet set = new WireGuardSet(device);
        for (Step.SetKeyAndPort step : plan.only(Step.SetKeyAndPort.class).toList()) {
            machine.wireguard(device).setPrivateKey(step.config().privateKeyFile());
            set.listenPort(step.config().listenPort());
        }
        for (Step step : plan.steps()) {
            if (step instanceof Step.AddPeer add) {
                set.peer(add.key());
                add.endpoint().ifPresent(set::endpoint);
                set.allowedIps(add.peer().allowedIps()).keepalive(add.peer().keepaliveSeconds());
            } else if (step instanceof Step.ChangePeer change) {
                set.peer(change.key());
                change.allowedIps().ifPresent(set::allowedIps);
                change.keepaliveSeconds().ifPresent(set::keepalive);
                change.endpoint().ifPresent(set::endpoint);
            } else if (step instanceof Step.RemovePeer remove) {
                set.removePeer(remove.key());
            }
        }
        machine.wireguard(device).apply(set);
    }
}
