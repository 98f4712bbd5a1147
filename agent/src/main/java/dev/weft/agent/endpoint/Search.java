package dev.weft.agent.endpoint;

import dev.weft.agent.path.Candidates;
import dev.weft.agent.path.Hints;
import dev.weft.agent.path.OuterEndpoints;
import dev.weft.agent.path.PathReport;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.rules.MemberNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What an {@link EndpointSource} is asked.
 *
 * @param members the other members and the contacts, without those that have left or were revoked
 * @param silent those of them that are not known to be alive, or have no working tunnel
 * @param hints those of the tokens, and of the sources that were asked before
 */
public record Search(Snapshot snapshot, Set<NodeId> members, Set<NodeId> silent, OuterEndpoints outer, Hints hints) {
    public static Search of(Snapshot snapshot, List<Contact> contacts, PathReport paths) {
        Set<NodeId> members = new HashSet<>();
        Set<NodeId> answering = new HashSet<>();
        contacts.forEach(contact -> members.add(contact.node()));
        for (Member member : snapshot.view().members()) {
            if (MemberNames.isCurrent(member)) {
                members.add(member.id());
            } else {
                members.remove(member.id());
            }
            if (member.status() == MemberStatus.ALIVE
                    && !paths.path().unreached().contains(member.id())) {
                answering.add(member.id());
            }
        }
        members.remove(snapshot.self());
        Set<NodeId> silent = new HashSet<>(members);
        silent.removeAll(answering);
        return new Search(snapshot, members, silent, paths.outer(), Hints.of(contacts));
    }

    public List<Contact> contacts() {
        return hints.contacts();
    }

    /** The hints with a source's candidates. Those for anybody but the search's members are ignored. */
    public Hints with(Map<NodeId, Candidates> more) {
        Map<NodeId, Candidates> ofMembers = new HashMap<>(more);
        ofMembers.keySet().retainAll(members);
        return hints.with(ofMembers, snapshot.view());
    }

    Search knowing(Hints more) {
        return new Search(snapshot, members, silent, outer, more);
    }
}
