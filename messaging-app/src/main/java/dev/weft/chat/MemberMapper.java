package dev.weft.chat;

import dev.weft.chat.agent.AgentMember;
import dev.weft.chat.agent.AgentView;
import dev.weft.chat.conversation.ChatIdentity;
import dev.weft.chat.core.Announcement;
import dev.weft.chat.core.Roster;
import dev.weft.chat.net.Peer;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts the agent's members into the core's roster and the network's peers. Not thread-safe. */
final class MemberMapper {
    /** Each announcement's proof is checked once and cached. No mesh has more members than this changing at a time. */
    private static final int MAX_CHECKED = 4_096;

    private final Crypto crypto;
    private final Map<CheckedKey, Optional<Announcement>> checked = new HashMap<>();

    private record CheckedKey(NodeId member, Map<String, String> attributes) {}

    MemberMapper(Crypto crypto) {
        this.crypto = crypto;
    }

    /** The service that this machine should announce. */
    static Optional<Service> offer(Crypto crypto, ChatIdentity identity, int port, AgentView view) {
        return view.self()
                .map(self -> new Service(
                        Announcement.SERVICE,
                        port,
                        Announcement.attributes(crypto, identity, view.network(), self.id())));
    }

    Roster roster(AgentView view) {
        List<Roster.Member> members = new ArrayList<>();
        for (AgentMember member : view.members()) {
            members.add(new Roster.Member(
                    member.id(),
                    member.name(),
                    member.status(),
                    member.since().toEpochMilli(),
                    member.reason(),
                    member.entry(),
                    announcement(view, member).orElse(null),
                    member.planned().equals("restarting")));
        }
        return new Roster(true, members);
    }

    /** Present members with a chat. */
    List<Peer> peers(AgentView view) {
        List<Peer> peers = new ArrayList<>();
        for (AgentMember member : view.members()) {
            Optional<Service> service = member.service(Announcement.SERVICE);
            if (!member.self() && member.status().isPresent() && service.isPresent()) {
                announcement(view, member)
                        .ifPresent(chat -> peers.add(new Peer(
                                member.name(),
                                chat.key(),
                                member.addresses(),
                                service.get().port(),
                                member.incarnation())));
            }
        }
        return peers;
    }

    private Optional<Announcement> announcement(AgentView view, AgentMember member) {
        Optional<Service> service = member.service(Announcement.SERVICE);
        if (service.isEmpty()) {
            return Optional.empty();
        }
        if (checked.size() >= MAX_CHECKED) {
            checked.clear();
        }
        return checked.computeIfAbsent(
                new CheckedKey(member.id(), service.get().attributes()),
                key -> Announcement.read(crypto, view.network(), key.member(), key.attributes()));
    }
}
