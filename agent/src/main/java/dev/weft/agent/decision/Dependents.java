package dev.weft.agent.decision;

import dev.weft.agent.decision.json.PreviewJson.StopJson;
import dev.weft.agent.diagnosis.Risks;
import dev.weft.agent.hosts.GivenNames;
import dev.weft.agent.hosts.NamedHost;
import dev.weft.agent.routing.Inbound;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.plan.DomainPlan;
import dev.weft.controlplane.naming.Alias;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.GuestState;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.rules.Access;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Party;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what works before a decision and not after it, as far as the ledger tells. It knows nothing of the command. */
public final class Dependents {
    /** The consoles that this machine serves to other devices. */
    public interface Sessions {
        /** The names of the devices whose sessions would work in this network. */
        Set<String> working(View view, Rulebook rules);
    }

    private record State(View view, Rulebook rules, Access access, long second) {
        static State of(LedgerCopy ledger, Instant now) {
            Rulebook rules = new RulesInForce().at(ledger.view(), now.toEpochMilli(), 0);
            return new State(ledger.view(), rules, new Access(ledger.view(), rules), now.getEpochSecond());
        }

        boolean reaches(NodeId sender, Party receiver) {
            return !access.isLocal(sender, receiver)
                    && !access.ports(sender, receiver).isEmpty();
        }
    }

    private final State before;
    private final State after;
    private final List<StopJson> stops = new ArrayList<>();

    private Dependents(State before, State after) {
        this.before = before;
        this.after = after;
    }

    static List<StopJson> stoppedBy(Governance.Preview preview, Instant now, Sessions sessions) {
        Dependents all = new Dependents(State.of(preview.before(), now), State.of(preview.after(), now));
        all.dnsServers();
        all.names();
        all.routes();
        all.guests();
        all.sessions(sessions);
        all.wayIn();
        return all.stops;
    }

    private void add(String kind, String id, String text) {
        stops.add(new StopJson(kind, id, text));
    }

    /** One member that cannot ask is enough, since it loses the names, or the filter. */
    private void dnsServers() {
        DomainPlan earlier = new DomainPlan(before.view());
        DomainPlan later = new DomainPlan(after.view());
        for (DnsServers stated : DnsServers.in(after.view())) {
            for (DnsServers.Server server : stated.servers()) {
                if (!earlier.keptFrom(server, before.rules()).containsAll(later.keptFrom(server, after.rules()))) {
                    later.obstacle(stated.domain(), server, after.rules())
                            .ifPresent(cause -> add(
                                    "dns",
                                    stated.domain().text(),
                                    "a DNS server for "
                                            + DomainName.inWords(stated.domain().text()) + ", because " + cause));
                }
            }
        }
    }

    private void names() {
        for (NamedHost host : GivenNames.of(after.view())) {
            if (isCutOff(host.addresses().stream()
                    .<Party>map(address -> new Party.Range(IpPrefix.host(address)))
                    .toList())) {
                add("name", host.name(), host.name() + ": nobody reaches that host through the mesh any more");
            }
        }
        for (Alias alias : Alias.in(after.view())) {
            alias.memberIn(before.view())
                    .filter(member ->
                            alias.memberIn(after.view()).isEmpty() || isCutOff(List.of(new Party.One(member.id()))))
                    .ifPresent(member -> add(
                            "name", alias.name(), alias.name() + ": nobody reaches " + member.name() + " any more"));
        }
    }

    /** Another router takes a range over, but a machine keeps to the exits that it has chosen. */
    private void routes() {
        List<OfferedRoute> left = OfferedRoute.in(after.view()).stream()
                .filter(OfferedRoute::isApproved)
                .toList();
        Set<IpPrefix> seen = new HashSet<>();
        for (OfferedRoute route : OfferedRoute.in(before.view())) {
            Offer offer = route.offer();
            if (!route.isApproved()) {
                continue;
            }
            if (offer.isExit()) {
                if (left.stream()
                                .noneMatch(other ->
                                        other.offer().isExit() && other.router().equals(route.router()))
                        || isCutOff(List.of(new Party.Exit()))) {
                    add(
                            "exit",
                            route.router().toString(),
                            before.access().label(route.router())
                                    + ": the machines and guests that use this exit lose the internet");
                }
            } else if (seen.add(offer.range())
                    && isCutOff(Stream.concat(
                                    before.access().receivers(), after.access().receivers())
                            .filter(party -> party instanceof Party.Range part
                                    && offer.range().contains(part.range()))
                            .toList())) {
                add("route", offer.key(), offer.key() + ": nobody reaches it through the mesh any more");
            }
        }
    }

    /** Whether somebody who stays has reached one of these, and nobody will. */
    private boolean isCutOff(List<Party> receivers) {
        Predicate<State> isReached = state -> after.access().nodes().stream()
                .anyMatch(sender -> receivers.stream().anyMatch(receiver -> state.reaches(sender, receiver)));
        return isReached.test(before) && !isReached.test(after);
    }

    private void guests() {
        Set<NodeId> worked = Guest.in(before.view()).stream()
                .filter(guest -> fault(guest, before).isEmpty())
                .map(guest -> guest.value().id())
                .collect(Collectors.toSet());
        Guest.in(after.view()).stream()
                .filter(guest -> worked.contains(guest.value().id()))
                .forEach(guest ->
                        fault(guest, after).ifPresent(fault -> add("guest", guest.key(), guest.key() + ": " + fault)));
    }

    private static Optional<String> fault(Fact<Guest> guest, State state) {
        if (GuestState.of(guest, state.view(), state.second()) != GuestState.VALID) {
            return Optional.of("it cannot connect any more");
        }
        return state.access().isIsolated(guest.value().id())
                ? Optional.of("the rules let it reach nothing")
                : Optional.empty();
    }

    private void sessions(Sessions sessions) {
        Set<String> lost = new TreeSet<>(sessions.working(before.view(), before.rules()));
        lost.removeAll(sessions.working(after.view(), after.rules()));
        lost.forEach(device -> add("session", device, device + " loses its session in this machine's console"));
    }

    private void wayIn() {
        Function<View, Optional<String>> open = view ->
                new MemberNames(view).list(member -> Inbound.of(member, view).isOpen());
        if (open.apply(after.view()).isEmpty() && !Risks.lasting(after.view()).isEmpty()) {
            open.apply(before.view())
                    .ifPresent(
                            last -> add(
                                    "way-in",
                                    "",
                                    "only " + last
                                            + " is known to be reachable from outside: afterwards, members in different places may not find each other, and guests cannot connect from outside"));
        }
    }
}
