package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.routing.Share;
import dev.weft.controlplane.rules.Access;
import dev.weft.controlplane.rules.KnownNames;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.NameException;
import dev.weft.controlplane.rules.Party;
import dev.weft.controlplane.rules.Protocol;
import dev.weft.controlplane.rules.RulesInForce;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Works out what an owner signs to begin or to end a share. Invalid input is an {@link IllegalArgumentException}. */
public record SharePlan(GuestPlan guests) {
    private static final Duration USUAL = Duration.ofDays(7);
    private static final Duration LONGEST = Duration.ofDays(3_650);

    /** Also as a browser shows it. */
    private static final Pattern TARGET =
            Pattern.compile("(?:\\w+://)?(?:\\[(.+)]|([^:]+)):(\\d{1,5})(?:/(?!(?i)tcp|udp).*)?");

    /** @param seconds from now; null for the usual time */
    public Share share(@Nullable String target, @Nullable Long seconds) {
        long length = Objects.requireNonNullElse(seconds, USUAL.toSeconds());
        if (length < 1 || length > LONGEST.toSeconds()) {
            throw new RequestException("expiresSeconds", "a share ends after 1 s to 10 years");
        }
        Share share = parse(
                RequestException.required("target", target), Instant.ofEpochSecond(guests.epochSeconds() + length));
        IpPrefix host = share.host();
        List<NodeId> enforcers = host == null
                ? List.of(Objects.requireNonNull(share.member()))
                : OfferedRoute.leadingTo(host, guests.view())
                        .map(OfferedRoute::router)
                        .toList();
        if (host != null && enforcers.isEmpty()) {
            throw new ControlPlaneException(
                    "no approved route leads to " + Ranges.text(host) + "; 'weft route' lists the routes");
        }
        enforcers.forEach(id -> guests.view().member(id).ifPresent(SharePlan::requireRecent));
        return share;
    }

    private Share parse(String target, Instant until) {
        Matcher parts = TARGET.matcher(target.strip());
        if (!parts.matches()) {
            throw new RequestException(
                    "target", "say what to share as HOST:PORT, such as home:8096; that is one port, by TCP and UDP");
        }
        String word = Objects.requireNonNullElse(parts.group(1), parts.group(2));
        int port = Integer.parseInt(parts.group(3));
        View view = guests.view();
        KnownNames names = KnownNames.in(view);
        IpPrefix host = word.matches("[0-9.]+\\.[0-9]+|.*:.*")
                ? IpPrefix.host(Endpoint.parseAddress(word))
                : names.host(word).map(given -> given.addresses().get(0)).orElse(null);
        NodeId member =
                host == null ? names.currentMember(word).id() : memberAt(host).orElse(null);
        return new Share(member, member == null ? host : null, port, until);
    }

    /** A router's own address in its network is judged as the router. */
    private Optional<NodeId> memberAt(IpPrefix host) {
        View view = guests.view();
        return Stream.concat(
                        view.members().stream()
                                .filter(member -> MemberNames.isCurrent(member) && member.hasAddress(host.address()))
                                .map(Member::id),
                        OfferedRoute.leadingTo(host, view)
                                .filter(route -> route.ownAddresses(view).contains(host))
                                .map(OfferedRoute::router))
                .findFirst();
    }

    static void requireRecent(Member member) {
        if (FeatureLevel.of(member) < FeatureLevel.SHARES) {
            throw new ControlPlaneException(
                    member.name() + " runs a version before 0.9, which knows no shares: upgrade it first");
        }
    }

    /** The guest of this name, if it has shares. */
    public Optional<Guest> find(String typed) {
        String name = KnownNames.in(guests.view()).label(typed);
        Optional<Guest> found = Guest.all(guests.view())
                .filter(guest -> guest.name().equals(name))
                .findFirst();
        if (found.isPresent() && !found.get().hasShares()) {
            throw new ControlPlaneException(
                    name + " is a guest whose access the rules decide: choose another name, or see 'weft rules edit'");
        }
        return found;
    }

    /** The guest with this share too. Those that have ended make room. */
    public Guest with(Guest guest, Share share) {
        guests.view().member(guest.gateway()).ifPresent(SharePlan::requireRecent);
        return guest.sharing(
                Stream.concat(others(guest, share), Stream.of(share)).toList());
    }

    private Stream<Share> others(Guest guest, Share share) {
        return guest.shares().stream().filter(other -> !isSame(other, share) && !other.hasEnded(guests.epochSeconds()));
    }

    private boolean isSame(Share one, Share other) {
        return one.isAt(other)
                || (one.port() == other.port() && one.address(guests.view()).equals(other.address(guests.view())));
    }

    /** @param target null for all. The guest goes with its last share */
    public List<TrustChange> ended(String name, @Nullable String target) {
        Guest guest = find(name)
                .orElseThrow(() -> new NameException(
                        "nothing is shared with '" + name + "'; 'weft share' lists the shares", false));
        List<Share> rest = List.of();
        if (target != null) {
            // Its name may stand for nobody by now.
            Share share = guest.shares().stream()
                    .filter(each ->
                            each.target(new MemberNames(guests.view())::of).equals(target))
                    .findFirst()
                    .orElseGet(() -> parse(target, Instant.EPOCH));
            if (guest.shares().stream().noneMatch(each -> isSame(each, share))) {
                throw new ControlPlaneException(
                        target + " is not shared with " + guest.name() + "; 'weft share' lists the shares");
            }
            rest = others(guest, share).toList();
        }
        return List.of(new TrustChange.State<>(Guest.TOPIC, guest.name(), rest.isEmpty() ? null : guest.sharing(rest)));
    }

    /** No owner can open what a member has closed by rules of its own. */
    public static void requireOpen(Guest guest, Share share, View after) {
        IpPrefix host = share.host();
        Party target = host == null ? new Party.One(Objects.requireNonNull(share.member())) : new Party.Range(host);
        if (!new Access(after, RulesInForce.lasting(after))
                .ports(guest.id(), target)
                .contains(Protocol.TCP, share.port())) {
            throw new ControlPlaneException("a member's own rules close " + share.target(new MemberNames(after)::of)
                    + ", and a share opens only what the network's rules close; 'weft rules' names their author");
        }
    }
}
