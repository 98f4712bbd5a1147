package dev.weft.agent.kernel;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The steps from the kernel's actual state to the desired one, in the order in which they are taken. */
public record Plan(List<Action> actions) {
    public static final Plan EMPTY = new Plan(List.of());

    public Plan {
        actions = List.copyOf(actions);
    }

    /** A plan that only renews or redirects peers of an interface. */
    public static Plan ofPeers(String interfaceName, List<? extends Step> steps) {
        return new Plan(steps.stream()
                .map(step -> new Action(step, Action.Phase.OPEN, Feature.MESH, interfaceName, false))
                .toList());
    }

    public List<Step> steps() {
        return actions.stream().map(Action::step).toList();
    }

    public boolean isEmpty() {
        return actions.isEmpty();
    }

    /** Whether it changes nothing but peers. */
    public boolean changesOnlyPeers() {
        return actions.stream().allMatch(action -> action.step() instanceof Step.OfPeer);
    }

    /** One human-readable line per step. */
    public List<String> describe() {
        return actions.stream().map(action -> action.step().describe()).toList();
    }

    public Plan where(Predicate<Action> which) {
        return new Plan(actions.stream().filter(which).toList());
    }

    public Plan of(Feature... features) {
        return where(action -> List.of(features).contains(action.feature()));
    }

    public <T extends Step> Stream<T> only(Class<T> kind) {
        return actions.stream().map(Action::step).filter(kind::isInstance).map(kind::cast);
    }
}
