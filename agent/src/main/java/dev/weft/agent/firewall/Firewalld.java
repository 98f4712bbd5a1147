package dev.weft.agent.firewall;

import dev.weft.agent.os.Change;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * The rules in the words of firewalld. Weft's interfaces get a zone of their own, since a policy for the zone
 * {@code trusted} would also open whatever else is in that.
 *
 * @param ask returns the output of {@code firewall-cmd} with these options; empty if it fails
 */
record Firewalld(Function<List<String>, String> ask) implements Manager {
    private static final String ZONE = "weft";
    private static final String POLICY = "weft-sites";

    @Override
    public String name() {
        return "firewalld";
    }

    @Override
    public List<Change> open(List<Opening> openings) {
        Set<Change> changes = new LinkedHashSet<>();
        for (Opening opening : openings) {
            if (opening instanceof Opening.Port port) {
                String zone = ask.apply(List.of("--get-zone-of-interface=" + port.uplink()))
                        .strip();
                String add = "--add-port=" + port.number() + "/" + port.protocol();
                changes.add(zone.isEmpty() ? permanent(add) : permanent("--zone=" + zone, add));
            } else if (opening instanceof Opening.OfInterface own) {
                if (!exists("--get-zones", ZONE)) {
                    changes.add(permanent("--new-zone=" + ZONE));
                }
                changes.add(permanent("--zone=" + ZONE, "--set-target=ACCEPT"));
                changes.add(permanent("--zone=" + ZONE, "--change-interface=" + own.name()));
            }
            if (opening instanceof Opening.Site site) {
                if (!exists("--get-policies", POLICY)) {
                    changes.add(permanent("--new-policy=" + POLICY));
                }
                changes.add(permanent("--policy=" + POLICY, "--add-ingress-zone=ANY"));
                changes.add(permanent("--policy=" + POLICY, "--add-egress-zone=" + ZONE));
                changes.add(permanent(
                        "--policy=" + POLICY,
                        "--add-rich-rule=rule family=" + (site.lan().isIpv4() ? "ipv4" : "ipv6") + " source address="
                                + site.lan() + " accept"));
            }
        }
        changes.add(Change.Run.of("firewall-cmd --reload"));
        return List.copyOf(changes);
    }

    private boolean exists(String listing, String name) {
        return List.of(ask.apply(List.of("--permanent", listing)).strip().split(" ", -1))
                .contains(name);
    }

    private static Change permanent(String... options) {
        List<String> command = new ArrayList<>(List.of("firewall-cmd", "--permanent"));
        command.addAll(List.of(options));
        return new Change.Run(command);
    }

    @Override
    public boolean saves() {
        return true;
    }

    @Override
    public String sideEffect(List<Opening> openings) {
        return (openings.stream().anyMatch(Opening.OfInterface.class::isInstance)
                        ? "The zone weft lets members reach every port of this machine, as far as Weft's access rules allow. "
                        : "")
                + "Reloading discards the rules that were added without --permanent.";
    }
}
