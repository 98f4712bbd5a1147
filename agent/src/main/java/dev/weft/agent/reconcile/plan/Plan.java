package dev.weft.agent.reconcile.plan;

import java.util.List;
import java.util.stream.Stream;

/**
 * The steps to apply, in display order; empty if the interface is in the desired state.
 *
 * @param steps sorted, so that the same difference always gives the same plan
 */
public record Plan(List<Step> steps) {
    public Plan {
        steps = List.copyOf(steps);
    }

    public static Plan empty() {
        return new Plan(List.of());
    }

    public boolean isEmpty() {
        return steps.isEmpty();
    }

    /** Whether it leaves the link, its addresses and its routes alone. */
    public boolean isOnlyOfPeers() {
        return steps.stream().allMatch(Step.OfPeer.class::isInstance);
    }

    /** One human-readable line per step. */
    public List<String> describe() {
        return steps.stream().map(Step::describe).toList();
    }

    /** This plan without the steps that fail on a machine that lacks IPv6. */
    public Plan withoutIpv6() {
        return new Plan(steps.stream().filter(step -> !isOfIpv6(step)).toList());
    }

    private static boolean isOfIpv6(Step step) {
        return (step instanceof Step.AddAddress address && !address.address().isIpv4())
                || (step instanceof Step.AddRoute route && !route.address().isIpv4())
                || (step instanceof Step.AddRule rule && !rule.rule().ipv4());
    }

    /** The commands of {@code ip} that remove and add its routes in tables. */
    public Stream<String> routeCommands() {
        return Stream.concat(
                only(Step.RemoveTableRoute.class).map(step -> "route del " + step.route()),
                only(Step.AddTableRoute.class).map(step -> "route replace " + step.route()));
    }

    public <T extends Step> Stream<T> only(Class<T> kind) {
        return steps.stream().filter(kind::isInstance).map(kind::cast);
    }
}
