package dev.weft.agent.http.json;

import dev.weft.agent.dns.ServerTrial;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Ranges;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What the servers of a domain did when this machine asked them. One that no route leads to is left out. */
public record DnsTrialJson(List<TriedJson> servers) {
    /** See {@link ServerTrial}. */
    public record TriedJson(String address, String outcome, String reason, boolean local) {
        public static TriedJson of(ServerTrial trial) {
            return new TriedJson(
                    Ranges.text(IpPrefix.host(trial.address())),
                    trial.outcome().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                    trial.reason(),
                    trial.isLocal());
        }
    }

    /** The body of {@code POST /v1/dns/trial}. */
    public record Request(@Nullable String domain) {}
}
