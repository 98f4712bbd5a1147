package dev.weft.agent.http.json;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.LostAddresses;
import dev.weft.controlplane.rules.MemberNames;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One member as programs see it.
 *
 * @param id 26 characters
 * @param name its display name; need not be unique
 * @param status {@code alive}, {@code suspect}, {@code dead}, {@code left} or {@code revoked}
 * @param incarnation never decreases
 * @param since RFC 3339, when the status began as the responding node saw it
 * @param meshIp4 null when the range has no address left
 * @param meshIp6 address inside the mesh
 * @param meshAddress the one of these two at which the responding node reaches it
 * @param wireguardKey base64
 * @param endpoints {@code ADDRESS:PORT}, best first
 * @param services the services that it offers
 * @param admin whether it may invite
 * @param role {@code owner}, {@code admin} or {@code member}; the last also for one that has left or was revoked
 * @param forked whether it signed contradicting entries that no owner has accepted: its state was cloned or rolled back
 * @param self whether this is the responding node
 * @param tunnel the state of the WireGuard link to it; null for the node itself
 * @param tags those that an owner has given it and those of the network's rules, sorted; left out if there are none
 * @param ephemeralSeconds after how long an absence it is removed; left out for a permanent member
 * @param reason see {@link Observation.Reason}; left out when nothing speaks against it
 * @param detail the same in words, which call the member {@code it}
 * @param entryTime RFC 3339, the time of the entry that the ledger's status rests on, by its author's clock
 * @param replacedBy the id of the machine that has its place and its former addresses; those given here are unused
 */
public record MemberJson(
        String id,
        String name,
        String status,
        long incarnation,
        String since,
        @Nullable String meshIp4,
        String meshIp6,
        String meshAddress,
        String wireguardKey,
        List<String> endpoints,
        List<ServiceJson> services,
        boolean admin,
        String role,
        boolean forked,
        boolean self,
        @Nullable TunnelJson tunnel,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> tags,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long ephemeralSeconds,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String reason,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String detail,
        String entryTime,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String replacedBy) {

    /** What is empty is left out of the JSON. */
    public MemberJson {
        tags = Objects.requireNonNullElse(tags, List.of());
        reason = Objects.requireNonNullElse(reason, "");
        detail = Objects.requireNonNullElse(detail, "");
    }

    /** Whether it is a member, and not known to be offline. */
    @JsonIgnore
    public boolean isPresent() {
        return Stream.of(MemberStatus.values()).anyMatch(known -> has(known) && known.isPresent());
    }

    /** Whether it has neither left nor been revoked. */
    @JsonIgnore
    public boolean isCurrent() {
        return !has(MemberStatus.LEFT) && !has(MemberStatus.REVOKED);
    }

    @JsonIgnore
    public boolean isOwner() {
        return role.equals(Role.OWNER.word());
    }

    public boolean has(MemberStatus wanted) {
        return status.equals(wanted.word());
    }

    /** The status for people, to whom a planned stop is no death. */
    public String statusText() {
        return ExplanationJson.word(status, reason);
    }

    /** @param tags those of all members, from {@link dev.weft.controlplane.rules.Rulebook#tags} */
    public static MemberJson of(
            Member member, Snapshot snapshot, Map<NodeId, List<String>> tags, @Nullable TunnelJson tunnel) {
        boolean self = member.id().equals(snapshot.self());
        InetAddress meshIp4 = member.meshIp4();
        NodeId successor = snapshot.view().successors().get(member.id());
        Role role = MemberNames.isCurrent(member) ? snapshot.view().owners().roleOf(member) : Role.MEMBER;
        Observation seen = snapshot.account(member).now();
        return new MemberJson(
                member.id().toString(),
                member.name(),
                member.status().word(),
                member.incarnation(),
                seen.since().toString(),
                meshIp4 == null ? null : meshIp4.getHostAddress(),
                member.meshIp6().getHostAddress(),
                LostAddresses.reaching(member, snapshot.self(), snapshot.view()).getHostAddress(),
                member.wireguardKey().toString(),
                member.endpoints().stream().map(Endpoint::toString).toList(),
                member.services().stream().map(ServiceJson::of).toList(),
                role != Role.MEMBER,
                role.word(),
                member.forked(),
                self,
                self ? null : tunnel,
                tags.getOrDefault(member.id(), List.of()),
                member.terms().isEphemeral() ? Long.valueOf(member.terms().ephemeralSeconds()) : null,
                seen.reason().word(),
                seen.detail(snapshot),
                member.since().toString(),
                successor == null ? null : successor.toString());
    }
}
