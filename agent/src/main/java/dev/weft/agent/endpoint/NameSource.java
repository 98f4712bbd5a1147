package dev.weft.agent.endpoint;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Health;
import dev.weft.agent.path.Candidates;
import dev.weft.agent.path.Hints;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.NamedEndpoint;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * What the members' DNS names stand for. A name is looked up when it first appears, and again while its member is
 * silent.
 */
public final class NameSource implements EndpointSource {
    private static final int MAX_WARNINGS = 20;

    private final NameLookups lookups;
    private final Health.Part findings;
    private Runnable changed = () -> {};
    /** A name whose answers differ each time would otherwise be looked up without a pause. */
    private final AtomicBoolean hasNewAnswer = new AtomicBoolean();

    public NameSource(NameLookups.Resolver resolver, Health health) {
        this.lookups = new NameLookups(resolver);
        this.findings = health.register();
    }

    @Override
    public void start(Runnable listener) {
        changed = () -> {
            hasNewAnswer.set(true);
            listener.run();
        };
    }

    @Override
    public Hints hints(Search search) {
        boolean asksAgain = !hasNewAnswer.getAndSet(false);
        Map<NodeId, Candidates> found = new TreeMap<>();
        Set<String> hosts = new HashSet<>();
        Set<String> failures = new LinkedHashSet<>();
        namesIn(search).forEach((id, names) -> {
            Optional<Member> member = search.snapshot().view().member(id);
            Optional<NamedEndpoint> wireguard = member.flatMap(known -> NamedEndpoint.wireguardIn(known.services()));
            found.put(id, new Candidates(endpoints(names.stream()), endpoints(wireguard.stream()), false));
            boolean isSilent = search.silent().contains(id);
            for (NamedEndpoint name : names) {
                hosts.add(name.host());
                Optional<NameLookups.Answer> answer = lookups.answer(name.host());
                if (answer.isEmpty() || (isSilent && asksAgain)) {
                    lookups.ask(name.host(), changed);
                }
                answer.filter(last -> isSilent && !last.failure().isEmpty())
                        .ifPresent(last -> failures.add(member.map(Member::name).orElse("a member in the token")
                                + " is to be found at " + name.host() + ", but that name " + last.failure()));
            }
        });
        lookups.forgetAllBut(hosts);
        findings.set(failures.stream()
                .limit(MAX_WARNINGS)
                .map(Code.ENDPOINT_UNRESOLVED::found)
                .toList());
        return search.with(found);
    }

    private static Map<NodeId, List<NamedEndpoint>> namesIn(Search search) {
        Map<NodeId, List<NamedEndpoint>> names = new TreeMap<>();
        search.contacts()
                .forEach(contact -> Optional.ofNullable(contact.name())
                        .ifPresent(name -> names.put(contact.node(), new ArrayList<>(List.of(name)))));
        for (Member member : search.snapshot().view().members()) {
            NamedEndpoint.controlIn(member.services())
                    .ifPresent(name -> names.computeIfAbsent(member.id(), same -> new ArrayList<>())
                            .add(name));
        }
        names.keySet().retainAll(search.members());
        return names;
    }

    private List<Endpoint> endpoints(Stream<NamedEndpoint> names) {
        return names.flatMap(name -> lookups.answer(name.host()).stream()
                        .flatMap(answer -> answer.addresses().stream())
                        .map(address -> new Endpoint(address, name.port())))
                .toList();
    }

    @Override
    public void close() {
        lookups.close();
    }
}
