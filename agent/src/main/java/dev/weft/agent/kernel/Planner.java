package dev.weft.agent.kernel;

import static dev.weft.agent.kernel.Action.Phase.CHANGE;
import static dev.weft.agent.kernel.Action.Phase.CLOSE;
import static dev.weft.agent.kernel.Action.Phase.OPEN;

import dev.weft.agent.os.network.Rule;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the desired state with the actual one. The first start, the repair of drift, a new name for the interface,
 * {@code weft plan} and {@code weft down} are all this comparison.
 */
public final class Planner {
    private final KernelState desired;
    private final ActualKernel actual;
    private final Ownership own;
    private final List<Action> actions = new ArrayList<>();
    private final List<Action> afterRoutes = new ArrayList<>();

    private Planner(KernelState desired, ActualKernel actual, Ownership own) {
        this.desired = desired;
        this.actual = actual;
        this.own = own;
    }

    /**
     * The same difference always gives the same plan.
     *
     * @param names finds the display name of an unwanted peer; may return an empty string
     */
    public static Plan plan(
            KernelState desired, ActualKernel actual, Ownership own, Function<PublicKey32, String> names) {
        return new Planner(desired, actual, own).plan(names);
    }

    /** Within a phase, the steps keep the order in which they are found here. */
    private Plan plan(Function<PublicKey32, String> names) {
        addGuardingRules();
        boolean changesFilter = compareTables();
        List<Action> routeRemovals = removeRoutes();
        own.interfaces().forEach((name, feature) -> compareInterface(name, feature, names, changesFilter));
        actions.addAll(routeRemovals);
        addRoutes();
        actions.addAll(afterRoutes);
        missing(actual.routing().switchedOn(), desired.sysctls()).forEach(setting -> switchTo(false, setting, CLOSE));
        compareAdmittingRules();
        desired.sysctls().stream()
                .filter(setting -> !setting.isOn(actual.routing().settings()) || isRecreated(setting.device()))
                .forEach(setting -> switchTo(true, setting, OPEN));
        removeGuardingRules();
        removeBootAddresses();
        removeBootTables();
        actions.sort(Comparator.comparing(Action::phase));
        return new Plan(actions);
    }

    private void add(Step step, Action.Phase phase, Feature feature) {
        actions.add(new Action(step, phase, feature, "", false));
    }

    private static <T> Stream<T> missing(Set<T> these, Set<T> from) {
        return these.stream().filter(each -> !from.contains(each));
    }

    private void switchTo(boolean on, Sysctl setting, Action.Phase phase) {
        boolean goesAnyway = own.interfaces().containsKey(setting.device())
                && (!desired.interfaces().containsKey(setting.device()) || (!on && isRecreated(setting.device())));
        // An interface that could not be removed may outlive the table that records its settings.
        if (!goesAnyway
                || (!on && desired.switchedOff().contains(own.interfaces().get(setting.device())))) {
            add(new Step.SetSysctl(setting, on), phase, own.of(setting));
        }
    }

    /** Returns whether a table changes that decides who may send what. */
    private boolean compareTables() {
        int before = actions.size();
        boolean hasPeers = actual.interfaces().values().stream()
                .anyMatch(found -> !found.peers().isEmpty() || !found.failure().isEmpty());
        own.tables().forEach((name, feature) -> {
            KernelState.Table table = desired.tables().getOrDefault(name, KernelState.Table.NONE);
            boolean guardsBootAddresses = feature == Feature.ADDRESSES
                    && table.text().isEmpty()
                    && !actual.bootAddresses().isEmpty();
            if (!own.isBootTable(name)
                    && !guardsBootAddresses
                    && !desired.withoutTable().contains(feature)
                    && !table.text().equals(actual.table(name))) {
                boolean isOfAccess = feature == Feature.ACCESS;
                actions.add(new Action(
                        new Step.SetTable(name, table, isOfAccess),
                        isOfAccess || feature == Feature.ROUTING ? CHANGE : OPEN,
                        feature,
                        "",
                        isOfAccess && hasPeers && !table.text().isEmpty()));
            }
        });
        return actions.stream().skip(before).anyMatch(action -> action.phase() == CHANGE);
    }

    /** A service may bind at any moment, so an address stays until the mesh interface was seen to have it. */
    private void removeBootAddresses() {
        String name = own.current().meshInterface();
        DesiredInterface wanted = desired.interfaces().get(name);
        ActualInterface found = actual.of(name);
        for (IpPrefix held : actual.bootAddresses()) {
            Predicate<IpPrefix> isSame = address -> address.address().equals(held.address());
            boolean isWanted = wanted != null && wanted.addresses().stream().anyMatch(isSame);
            if (!isWanted || (found.up() && found.addresses().stream().anyMatch(isSame))) {
                add(new Step.RemoveBootAddress(held), OPEN, Feature.ROUTING);
            }
        }
    }

    private void removeBootTables() {
        if (!desired.withoutTable().contains(Feature.ROUTING)) {
            actual.tables().keySet().stream()
                    .filter(own::isBootTable)
                    .sorted()
                    .forEach(
                            name -> add(new Step.SetTable(name, KernelState.Table.NONE, false), OPEN, Feature.ROUTING));
        }
    }

    /** The guests' interface is made anew if it does not answer. The members' may be somebody else's. */
    private boolean isRecreated(String name) {
        return own.interfaces().get(name) == Feature.GUESTS
                && !actual.of(name).failure().isEmpty();
    }

    private void compareInterface(
            String name, Feature feature, Function<PublicKey32, String> names, boolean changesFilter) {
        DesiredInterface wanted = desired.interfaces().get(name);
        ActualInterface found = actual.of(name);
        boolean isOff = desired.switchedOff().contains(feature);
        if (isOff && found.up()) {
            actions.add(new Action(new Step.LinkDown(name), CLOSE, feature, name, false));
        }
        // Nothing passes an interface that is off, so the other features need not wait for its peers.
        Action.Phase closing = isOff ? OPEN : CLOSE;
        if (found.exists() && (wanted == null || isRecreated(name))) {
            actions.add(new Action(new Step.RemoveInterface(name), closing, feature, name, true));
            found = ActualInterface.ABSENT;
        }
        if (wanted == null || !found.failure().isEmpty() || (isOff && !found.exists())) {
            return;
        }
        InterfaceDiff diff = new InterfaceDiff(wanted, found, names, changesFilter && !isOff);
        diff.removals.forEach(step -> actions.add(new Action(step, closing, feature, name, true)));
        diff.narrowings.forEach(step -> actions.add(new Action(step, CLOSE, feature, name, false)));
        if (!isOff) {
            diff.setup.forEach(step -> actions.add(new Action(step, CHANGE, feature, name, false)));
            // Peers before the link goes up: WireGuard then begins its handshakes the moment it is up.
            Stream.concat(diff.peers.stream(), diff.link.stream())
                    .forEach(step -> actions.add(new Action(step, OPEN, feature, name, false)));
            diff.formerPrefixes.forEach(step -> afterRoutes.add(new Action(step, OPEN, feature, name, false)));
        }
    }

    /** Routes go with their interface, and a route that is replaced leaves no moment without one. */
    private List<Action> removeRoutes() {
        Set<List<Object>> wanted =
                desired.routes().keySet().stream().map(TableRoute::key).collect(Collectors.toSet());
        return actual.routing().routes().stream()
                .filter(route -> !wanted.contains(route.key()) && (route.isUnreachable() || carries(route.device())))
                .map(route -> new Action(
                        new Step.RemoveTableRoute(route), OPEN, own.of(route).orElseThrow(), "", false))
                .toList();
    }

    private boolean carries(String device) {
        return desired.interfaces().containsKey(device)
                && !desired.switchedOff()
                        .contains(Objects.requireNonNull(own.interfaces().get(device)));
    }

    private void addRoutes() {
        desired.routes().forEach((route, source) -> {
            boolean isMissing = !actual.routing().routes().contains(route) || isRecreated(route.device());
            if (isMissing && (route.isUnreachable() || carries(route.device()))) {
                Feature feature = own.of(route).orElseThrow();
                add(new Step.AddTableRoute(route, source), route.isUnreachable() ? CHANGE : OPEN, feature);
            }
        });
    }

    private void addGuardingRules() {
        addRules(missing(desired.rules(), actual.routing().rules()).filter(rule -> !own.admits(rule)), CHANGE);
    }

    private void removeGuardingRules() {
        removeRules(missing(actual.routing().rules(), desired.rules()).filter(rule -> !own.admits(rule)), OPEN);
    }

    /** A rule that another one takes the place of goes only afterwards, so that no packet is refused in between. */
    private void compareAdmittingRules() {
        List<Rule> added = missing(desired.rules(), actual.routing().rules())
                .filter(own::admits)
                .toList();
        Predicate<Rule> isReplaced = rule -> added.stream().anyMatch(rule::hasSamePlace);
        List<Rule> removed = missing(actual.routing().rules(), desired.rules())
                .filter(own::admits)
                .toList();
        removeRules(removed.stream().filter(isReplaced.negate()), CLOSE);
        addRules(added.stream(), OPEN);
        removeRules(removed.stream().filter(isReplaced), OPEN);
    }

    private void addRules(Stream<Rule> rules, Action.Phase phase) {
        byFeature(rules).forEach((feature, some) -> some.forEach(rule -> add(new Step.AddRule(rule), phase, feature)));
    }

    private void removeRules(Stream<Rule> rules, Action.Phase phase) {
        byFeature(rules)
                .forEach((feature, some) -> some.forEach(rule -> add(new Step.RemoveRule(rule), phase, feature)));
    }

    private Map<Feature, List<Rule>> byFeature(Stream<Rule> rules) {
        return rules.collect(
                Collectors.groupingBy(rule -> own.of(rule).orElseThrow(), TreeMap::new, Collectors.toList()));
    }
}
