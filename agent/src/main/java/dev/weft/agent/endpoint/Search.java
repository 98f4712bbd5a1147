package dev.weft.agent.endpoint;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What an {@link EndpointSource} is asked.
 *
 * @param contacts from the tokens that this machine was given
 * @param members the other members and the contacts, without those that have left or were revoked
 * @param silent those of them that are not known to be alive, or have no working tunnel
 * @param found the candidates of the sources that were asked before, for a source that translates them
 */
public record Search(
        Snapshot snapshot,
        List<Contact> contacts,
        Set<NodeId> members,
        Set<NodeId> silent,
        Map<NodeId, Candidates> found) {

    /** @param unreached the members without a working tunnel */
    public static Search of(Snapshot snapshot, List<Contact> contacts, Set<NodeId> unreached) {
        Set<NodeId> members = new HashSet<>();
        Set<NodeId> answering = new HashSet<>();
        contacts.forEach(contact -> members.add(contact.node()));
        for (Member member : snapshot.view().members()) {
            if (member.status().isPresent() || member.status() == MemberStatus.DEAD) {
                members.add(member.id());
            } else {
                members.remove(member.id());
            }
            if (member.status() == MemberStatus.ALIVE && !unreached.contains(member.id())) {
                answering.add(member.id());
            }
        }
        members.remove(snapshot.self());
        Set<NodeId> silent = new HashSet<>(members);
        silent.removeAll(answering);
        return new Search(snapshot, contacts, members, silent, Map.of());
    }

    /** Puts a source's usable candidates ahead of those found so far. */
    Search with(Map<NodeId, Candidates> more) {
        Map<NodeId, Candidates> all = new TreeMap<>(found);
        more.forEach((member, candidates) -> {
            if (members.contains(member)) {
                all.put(member, candidates.usableIn(snapshot.view()).before(all.getOrDefault(member, Candidates.NONE)));
            }
        });
        return new Search(snapshot, contacts, members, silent, all);
    }
}
