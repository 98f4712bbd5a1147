package dev.weft.agent.firewall;

import dev.weft.agent.os.Change;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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
        // firewall-cmd is slow to start, so no question is asked twice.
        Map<String, List<String>> answers = new HashMap<>();
        Function<String, List<String>> words = question -> answers.computeIfAbsent(
                question,
                same -> List.of(
                        ask.apply(List.of(question.split(" ", -1))).strip().split("\\s+", -1)));
        for (Opening opening : openings) {
            if (opening instanceof Opening.Port port) {
                String zone =
                        words.apply("--get-zone-of-interface=" + port.uplink()).get(0);
                String add = "--add-port=" + port.number() + "/" + port.protocol();
                changes.add(zone.isEmpty() ? permanent(add) : permanent("--zone=" + zone, add));
            } else if (opening instanceof Opening.OfInterface own) {
                changes.addAll(zoneFor(own.name(), words.apply("--permanent --info-zone=" + ZONE)));
            }
            if (opening instanceof Opening.Site site) {
                changes.addAll(policyFor(site.lan(), words.apply("--permanent --info-policy=" + POLICY)));
            }
        }
        changes.add(Change.Run.of("firewall-cmd --reload"));
        return List.copyOf(changes);
    }

    /** @param present the words of the zone's description */
    private static List<Change> zoneFor(String interfaceName, List<String> present) {
        List<Change> changes = new ArrayList<>();
        if (!present.contains(ZONE)) {
            changes.add(permanent("--new-zone=" + ZONE));
        }
        if (!present.contains("ACCEPT")) {
            changes.add(permanent("--zone=" + ZONE, "--set-target=ACCEPT"));
        }
        if (!present.contains(interfaceName)) {
            changes.add(permanent("--zone=" + ZONE, "--change-interface=" + interfaceName));
        }
        return changes;
    }

    /** @param present the words of the policy's description */
    private static List<Change> policyFor(IpPrefix lan, List<String> present) {
        List<Change> changes = new ArrayList<>();
        if (!present.contains(POLICY)) {
            changes.add(permanent("--new-policy=" + POLICY));
        }
        if (!present.contains("ANY")) {
            changes.add(permanent("--policy=" + POLICY, "--add-ingress-zone=ANY"));
        }
        if (!present.contains(ZONE)) {
            changes.add(permanent("--policy=" + POLICY, "--add-egress-zone=" + ZONE));
        }
        changes.add(permanent(
                "--policy=" + POLICY,
                "--add-rich-rule=rule family=" + (lan.isIpv4() ? "ipv4" : "ipv6") + " source address=" + lan
                        + " accept"));
        return changes;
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
