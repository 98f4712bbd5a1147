package dev.weft.agent.firewall;

import dev.weft.agent.os.Change;
import java.util.List;

/**
 * The rules in the words of iptables, which forgets them at a reboot.
 *
 * @param program {@code iptables} or {@code ip6tables}
 */
record Iptables(String program, String chain) implements Manager {
    @Override
    public String name() {
        return program;
    }

    @Override
    public List<Change> open(List<Opening> openings) {
        return commands("-I", openings).stream().<Change>map(Change.Run::of).toList();
    }

    /** @param operation such as {@code -I} */
    List<String> commands(String operation, List<Opening> openings) {
        return openings.stream()
                .flatMap(opening -> {
                    String place = opening instanceof Opening.Raw
                            ? "-t raw " + operation + " PREROUTING"
                            : operation + " " + chain;
                    return matches(opening).stream().map(match -> String.join(" ", program, place, match, "-j ACCEPT"));
                })
                .distinct()
                .toList();
    }

    private static List<String> matches(Opening opening) {
        if (opening instanceof Opening.Port port) {
            return List.of("-p " + port.protocol() + " --dport " + port.number());
        } else if (opening instanceof Opening.Resolver resolver) {
            String port = " --dport " + resolver.port();
            return List.of("-i " + resolver.name() + " -p udp" + port, "-i " + resolver.name() + " -p tcp" + port);
        } else if (opening instanceof Opening.Replies replies) {
            return List.of("-o " + replies.name() + " -m conntrack --ctstate RELATED,ESTABLISHED");
        } else if (opening instanceof Opening.Raw raw) {
            return List.of("-i " + raw.name() + " -d " + raw.range());
        } else if (opening instanceof Opening.Site site) {
            return List.of("-s " + site.lan() + " -o " + site.name());
        }
        return List.of("-i " + ((Opening.OfInterface) opening).name());
    }

    @Override
    public boolean saves() {
        return false;
    }
}
