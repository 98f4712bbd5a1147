package dev.weft.agent.doctor;

import dev.weft.agent.finding.Code;
import dev.weft.agent.firewall.Duties;
import dev.weft.agent.os.Change;
import dev.weft.agent.os.network.RouterAdvertisements;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks whether a router, an exit or a gateway forwards IPv6, and keeps its own IPv6 connection while it does. */
final class Ipv6Check {
    static final String TOPIC = "ipv6";

    private static final Path FILE = Path.of("/etc/sysctl.d/60-weft.conf");
    private static final String FORWARDING = "net/ipv6/conf/all/forwarding=1";

    private Ipv6Check() {}

    /**
     * Empty if the machine has no use for it.
     *
     * @param uplinks the interfaces with an IPv6 default route
     */
    static Optional<Check> of(
            Duties duties, boolean forwards, RouterAdvertisements advertisements, Collection<String> uplinks) {
        boolean routesIpv6 = duties.lans().stream().anyMatch(lan -> !lan.isIpv4());
        if (!routesIpv6
                && !duties.isExit()
                && !duties.isGateway()
                && !(forwards && !duties.lans().isEmpty())) {
            return Optional.empty();
        }
        // Once the machine forwards, a default route that is left does not come from an advertisement.
        List<String> listening = advertisements.endedByForwarding(forwards ? List.of() : uplinks);
        List<String> settings = listening.stream()
                .map(name -> RouterAdvertisements.setting(name) + "=2")
                .toList();
        String names = String.join(" and ", listening);
        if (!forwards) {
            return Optional.of(Check.found(
                            TOPIC,
                            routesIpv6 ? Code.IPV6_NOT_FORWARDED : Code.IPV4_ONLY,
                            "the kernel forwards no IPv6, so this machine carries IPv4 only")
                    .with(() -> repair(
                            "Let the kernel forward IPv6. That holds for all interfaces, not only for Weft's."
                                    + (listening.isEmpty()
                                            ? ""
                                            : " With accept_ra=2, " + names + " keeps its default route."),
                            Stream.concat(settings.stream(), Stream.of(FORWARDING))
                                    .toList())));
        }
        return Optional.of(
                listening.isEmpty()
                        ? Check.fine(TOPIC, "the kernel forwards it")
                        : Check.found(
                                        TOPIC,
                                        Code.ADVERTISEMENTS_IGNORED,
                                        "the kernel forwards it, and so ignores router advertisements on " + names
                                                + ", which needs accept_ra=2")
                                .with(() -> repair(
                                        "Heed router advertisements again. The default route returns with the next one.",
                                        settings)));
    }

    /** @param settings in the order in which they must be made */
    private static Repair repair(String purpose, List<String> settings) {
        List<Change> changes = new ArrayList<>();
        settings.forEach(setting -> changes.add(new Change.Run(List.of("sysctl", "-w", setting))));
        changes.add(new Change.Append(FILE, settings));
        return new Repair(purpose, changes);
    }
}
