package dev.weft.agent.path;

import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.nodeplane.reach.Nat64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What is known of the ways to the members beyond what the ledger says.
 *
 * @param contacts from the tokens that this machine was given
 * @param found from DNS names, the rendezvous, the LAN and the user
 * @param overTcp the ends of this machine's connection over TCP
 * @param translator the network's NAT64
 */
public record Hints(
        List<Contact> contacts,
        Map<NodeId, Candidates> found,
        Optional<TcpEndpoints> overTcp,
        Optional<Nat64> translator,
        Meeting meeting) {
    public static final Hints NONE = of(List.of());

    public static Hints of(List<Contact> contacts) {
        return new Hints(contacts, Map.of(), Optional.empty(), Optional.empty(), Meeting.NONE);
    }

    /** Puts the usable ones of these candidates ahead of those found so far. */
    public Hints with(Map<NodeId, Candidates> more, View view) {
        Map<NodeId, Candidates> all = new TreeMap<>(found);
        more.forEach((member, candidates) ->
                all.put(member, candidates.usableIn(view).before(all.getOrDefault(member, Candidates.NONE))));
        return new Hints(contacts, all, overTcp, translator, meeting);
    }

    public Hints withTcp(Optional<TcpEndpoints> ends) {
        return new Hints(contacts, found, ends, translator, meeting);
    }

    public Hints withTranslator(Optional<Nat64> nat64) {
        return new Hints(contacts, found, overTcp, nat64, meeting);
    }

    public Hints withMeeting(Meeting wanted) {
        return new Hints(contacts, found, overTcp, translator, wanted);
    }

    /** Further endpoints of the members' agents. */
    public Map<NodeId, List<Endpoint>> control() {
        Map<NodeId, List<Endpoint>> all = new TreeMap<>();
        found.forEach((member, candidates) -> all.put(member, candidates.control()));
        overTcp.ifPresent(ends -> all.merge(
                ends.member(),
                List.of(ends.control()),
                (named, first) -> Stream.concat(first.stream(), named.stream()).toList()));
        return all;
    }

    /** The paths with the addresses that the members know. */
    public DataPath untranslated(DataPath path) {
        return translator.map(nat64 -> nat64.forControlPlane(path)).orElse(path);
    }

    /** The snapshot for the data plane, in which members also have the WireGuard endpoints that the hints imply. */
    public Snapshot addTo(Snapshot snapshot) {
        View view = snapshot.view();
        List<Member> members =
                view.members().stream().map(this::addTo).map(this::translated).toList();
        return members.equals(view.members())
                ? snapshot
                : new Snapshot(
                        snapshot.version(),
                        snapshot.self(),
                        snapshot.standing(),
                        view.withMembers(members),
                        snapshot.reach(),
                        Map.of());
    }

    private Member translated(Member member) {
        return translator
                .map(nat64 -> member.withEndpoints(nat64.forWireGuard(member.endpoints())))
                .orElse(member);
    }

    private Member addTo(Member member) {
        Candidates own = found.getOrDefault(member.id(), Candidates.NONE);
        Stream<Endpoint> beside = Stream.concat(
                        own.control().stream(),
                        contacts.stream()
                                .filter(contact -> contact.node().equals(member.id()))
                                .flatMap(contact -> contact.endpoints().stream()))
                .filter(control -> isUnannounced(control, member))
                .map(control -> wireguardBeside(control, member));
        Stream<Endpoint> connection = overTcp.stream()
                .filter(ends -> ends.member().equals(member.id()))
                .map(TcpEndpoints::wireguard);
        List<Endpoint> implied = Stream.concat(connection, Stream.concat(own.wireguard().stream(), beside))
                .toList();
        return implied.isEmpty()
                ? member
                : member.withEndpoints(Stream.concat(implied.stream(), member.endpoints().stream())
                        .distinct()
                        .toList());
    }

    /**
     * Whether a token's endpoint leads through a NAT that the member does not announce for WireGuard. A member that
     * announces another public address has moved, unless its agent is seen at this one.
     */
    private static boolean isUnannounced(Endpoint control, Member member) {
        List<Endpoint> announced = member.endpoints();
        if (announced.isEmpty()
                || member.controlEndpoints().isEmpty()
                || announced.stream().anyMatch(endpoint -> endpoint.address().equals(control.address()))) {
            return false;
        }
        return member.controlEndpoints().contains(control)
                || (!Contact.isPrivate(control) && announced.stream().allMatch(Contact::isPrivate));
    }

    /** The inverse of {@code PublicEndpoint}. A member's last endpoint has the port that it listens on. */
    private static Endpoint wireguardBeside(Endpoint control, Member member) {
        boolean keepsPorts =
                control.port() == member.controlEndpoints().getLast().port();
        return new Endpoint(
                control.address(), keepsPorts ? member.endpoints().getLast().port() : Math.max(1, control.port() - 1));
    }
}
