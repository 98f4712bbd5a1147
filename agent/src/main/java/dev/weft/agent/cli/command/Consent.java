package dev.weft.agent.cli.command;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.ConfigKey;
import dev.weft.agent.decision.json.DnsJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.os.HostName;
import dev.weft.controlplane.naming.DomainName;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records root's answer to the domains and DNS servers that the network offers. */
public final class Consent {
    private Consent() {}

    public static List<DomainName> offered(WeftCommand command) {
        String own = command.ask(Api.domain()).domain();
        Stream<String> withServers = command.ask(Api.dns()).domains().stream().map(DnsJson.ZoneJson::domain);
        return Stream.concat(Stream.ofNullable(own), withServers)
                .distinct()
                .map(DomainName::parse)
                .toList();
    }

    /** Puts the domains into the one list, and takes them out of the other. */
    public static SettingsChange.Outcome record(WeftCommand command, List<DomainName> domains, boolean accepts) {
        String into = (accepts ? ConfigKey.ACCEPT_DOMAINS : ConfigKey.DECLINE_DOMAINS).key();
        String outOf = (accepts ? ConfigKey.DECLINE_DOMAINS : ConfigKey.ACCEPT_DOMAINS).key();
        return new SettingsChange(command).make(List.of(into, outOf), file -> {
            AgentConfig config = file.config(HostName.read());
            Set<DomainName> present = accepts ? config.acceptDomains() : config.declineDomains();
            Set<DomainName> others = accepts ? config.declineDomains() : config.acceptDomains();
            return file.with(into, texts(Stream.concat(present.stream(), domains.stream())))
                    .with(outOf, texts(others.stream().filter(domain -> !domains.contains(domain))));
        });
    }

    private static @Nullable List<String> texts(Stream<DomainName> domains) {
        List<String> texts = domains.map(DomainName::text).distinct().sorted().toList();
        return texts.isEmpty() ? null : texts;
    }
}
