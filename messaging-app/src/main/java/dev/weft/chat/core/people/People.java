package dev.weft.chat.core.people;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ChatRefusedException.Reason;
import dev.weft.chat.conversation.Person;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.frame.PersonClaim;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.Connections;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Peers;
import dev.weft.chat.store.StoreWrite;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import dev.weft.controlplane.time.TokenBucket;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks which person uses which machines. Each machine signs a claim that lists its user's other machines; every chat
 * keeps the newest claim per machine and forwards it to peers that lack it.
 */
public final class People {
    /** A machine's claims above this rate are dropped; a later comparison fetches the newest. */
    private static final int CLAIMS_PER_SECOND = 1;

    private static final int CLAIMS_AT_ONCE = 20;
    /**
     * A peer that was sent all claims but whose digest still differs can be sent them again after at most this long.
     */
    private static final long RESEND_MILLIS = 10_000;

    private final CoreContext context;
    private final Peers peers;
    private final Connections connections;
    private final Map<NodeId, PersonClaim> claims = new TreeMap<>();
    /** The claims without the links that a revocation has ended. These are never sent. */
    private final Map<NodeId, PersonClaim> counted = new TreeMap<>();
    /** By connection: both sides' digests when the peer was last sent all claims. */
    private final Map<Long, DigestPair> given = new HashMap<>();

    private final Map<NodeId, TokenBucket> rateLimits = new HashMap<>();
    private final Runnable changed;
    private List<Person> people = List.of();
    /** Digest of all claims held here. */
    private long digest;
    /** Whether a claim was rejected for a temporary reason. */
    private boolean isMissingSome;

    private record DigestPair(long here, long there, long period) {}

    /** @param changed called when the assignment of machines to people may have changed */
    public People(CoreContext context, Peers peers, Connections connections, List<byte[]> stored, Runnable changed) {
        this.context = context;
        this.peers = peers;
        this.connections = connections;
        this.changed = changed;
        for (byte[] wire : stored) {
            try {
                PersonClaim claim = PersonClaim.decode(wire);
                claims.put(claim.by(), claim);
            } catch (MalformedException e) {
                throw new IllegalStateException("a stored claim is malformed despite validation", e);
            }
        }
        replay();
    }

    private void replay() {
        count();
        byte[][] wires = claims.values().stream().map(PersonClaim::encode).toArray(byte[][]::new);
        digest = Math.max(1, ByteBuffer.wrap(Hashes.sha256(wires)).getLong() >>> 1);
    }

    /** A revoked machine stays a person's until it is back, so that its earlier messages keep their author. */
    private void count() {
        claims.forEach((by, claim) -> {
            List<NodeId> machines = claim.machines().stream()
                    .filter(machine -> peers.isRevoked(machine) || !peers.hasLost(machine, claim.time()))
                    .toList();
            counted.put(by, new PersonClaim(claim.key(), claim.time(), claim.name(), machines, claim.signature()));
        });
        people = Claims.people(counted);
        context.own(own().map(Person::machines).orElse(Set.of()));
    }

    /** The hybrid time of the latest claim that names the machine; 0 if none does. */
    public long lastNamed(NodeId machine) {
        return claims.values().stream()
                .filter(claim -> claim.machines().contains(machine))
                .mapToLong(PersonClaim::time)
                .max()
                .orElse(0);
    }

    public List<Person> all() {
        return people;
    }

    /** The person who uses this machine, if known. */
    public Optional<Person> own() {
        return people.stream()
                .filter(person -> person.machines().contains(context.self))
                .findFirst();
    }

    /** Machines that this machine names but that do not name it in return. */
    public Set<NodeId> awaited() {
        Set<NodeId> awaited = new TreeSet<>(Claims.named(context.self, counted));
        awaited.removeAll(Claims.naming(context.self, counted));
        return awaited;
    }

    /** Machines that name this machine but are not named in return, each with the person's name from its claim. */
    public Map<NodeId, String> asking() {
        Map<NodeId, String> asking = new TreeMap<>();
        Set<NodeId> named = Claims.named(context.self, counted);
        for (NodeId machine : Claims.naming(context.self, counted)) {
            if (!named.contains(machine)) {
                asking.put(machine, nameAt(machine));
            }
        }
        return asking;
    }

    private String nameAt(NodeId machine) {
        PersonClaim claim = claims.get(machine);
        return claim == null ? "" : claim.name();
    }

    // ---- user commands ---------------------------------------------------------------------------

    /** Sets the name of this machine's user. */
    public void setName(String typedName, Moment now) throws ChatRefusedException {
        claim(Person.nameOf(typedName), Claims.named(context.self, counted), now);
    }

    /**
     * Claims that another machine belongs to the same person. The link takes effect once that machine makes the
     * matching claim.
     *
     * @param typedName empty to use the name that either machine already has
     */
    public void link(NodeId machine, String typedName, Moment now) throws ChatRefusedException {
        if (machine.equals(context.self)) {
            throw new ChatRefusedException(Reason.CONFLICT, "this is the machine itself: name another one");
        }
        if (peers.get(machine).isEmpty()) {
            throw new ChatRefusedException(
                    Reason.UNKNOWN_RECEIVER, "nobody with the chat id " + machine + " is known here");
        }
        String gone = peers.goneBecause(machine);
        if (!gone.isEmpty()) {
            throw new ChatRefusedException(
                    Reason.RECEIVER_GONE, peers.nameOf(machine) + " can no longer confirm the link: " + gone);
        }
        Set<NodeId> machines = Claims.named(context.self, counted);
        Set<NodeId> more = new TreeSet<>(machines);
        more.add(machine);
        if (more.size() > ChatLimits.MAX_MACHINES_NAMED) {
            throw new ChatRefusedException(
                    Reason.CONFLICT,
                    "this machine names " + ChatLimits.MAX_MACHINES_NAMED
                            + " others already, which is the maximum: link the next one with one of these");
        }
        claim(nameFor(machine, typedName), more, now);
    }

    private String nameFor(NodeId machine, String typedName) throws ChatRefusedException {
        if (!typedName.isEmpty()) {
            return Person.nameOf(typedName);
        }
        String here = own().map(Person::name).orElse(nameAt(context.self));
        String name = here.isEmpty() ? nameAt(machine) : here;
        if (!Person.isName(name)) {
            throw new ChatRefusedException(Reason.EMPTY, "give the name of the person who uses both machines");
        }
        return name;
    }

    /** Withdraws the link to another machine, regardless of that machine's claim. */
    public void unlink(NodeId machine, Moment now) throws ChatRefusedException {
        Set<NodeId> rest = new TreeSet<>(Claims.named(context.self, counted));
        if (!rest.remove(machine)) {
            throw new ChatRefusedException(
                    Reason.CONFLICT,
                    context.isOwn(machine)
                            ? "another machine of yours names " + peers.nameOf(machine) + ": unlink it there"
                            : "this machine is not linked with " + peers.nameOf(machine));
        }
        claim(rest.isEmpty() ? "" : nameAt(context.self), rest, now);
    }

    /** Withdraws all links and the user's name. */
    public void unlinkAll(Moment now) throws ChatRefusedException {
        if (nameAt(context.self).isEmpty()) {
            throw new ChatRefusedException(Reason.CONFLICT, "this machine is not linked to a person");
        }
        claim("", Set.of(), now);
    }

    private void claim(String name, Set<NodeId> machines, Moment now) {
        PersonClaim before = claims.get(context.self);
        long time = Math.max(context.nextTime(now), before == null ? 0 : before.time() + 1);
        List<NodeId> named =
                machines.stream().filter(machine -> !peers.isRevoked(machine)).toList();
        PersonClaim claim =
                PersonClaim.sign(context.crypto, context.identity, context.config.network(), time, name, named);
        keep(claim);
        replay();
        changed.run();
        connections.all().forEach(connection -> sendClaims(connection, List.of(claim.encode())));
    }

    private void keep(PersonClaim claim) {
        claims.put(claim.by(), claim);
        context.outbox.write(new StoreWrite.PersonClaimed(claim.by(), claim.encode()));
        context.outbox.viewChanged();
    }

    // ---- claims from peers -----------------------------------------------------------------------

    private void sendClaims(Connection to, List<byte[]> wires) {
        context.send(to, new Frame.Claims(digest, wires));
    }

    /** Sends the digest to a new connection, unless there are no claims. */
    public void connected(Connection connection) {
        if (!claims.isEmpty()) {
            sendClaims(connection, List.of());
        }
    }

    public void disconnected(Connection connection) {
        given.remove(connection.id);
    }

    /** Called when the agent has reported the full member list. */
    public void rosterCame() {
        count();
        if (isMissingSome) {
            isMissingSome = false;
            connections.all().forEach(connection -> sendClaims(connection, List.of()));
        }
    }

    public void take(Connection from, Frame.Claims said, Moment now) throws MalformedException {
        boolean isNews = false;
        for (byte[] wire : said.wires()) {
            isNews |= take(PersonClaim.decode(wire), now);
        }
        if (isNews) {
            replay();
            changed.run();
            connections.all().stream()
                    .filter(connection -> connection.id != from.id)
                    .forEach(connection -> sendClaims(connection, List.of()));
        }
        DigestPair both = new DigestPair(digest, said.digest(), now.millis() / RESEND_MILLIS);
        if (said.digest() != 0 && both.here != both.there && !both.equals(given.put(from.id, both))) {
            sendAllClaims(from);
        }
    }

    private boolean take(PersonClaim claim, Moment now) {
        NodeId by = claim.by();
        PersonClaim before = claims.get(by);
        if (before != null && !claim.replaces(before)) {
            return false;
        }
        if (!peers.isAuthor(by)) {
            context.counters.count("people.not-known");
            isMissingSome = true;
            return false;
        }
        if (!claim.isGenuine(context.crypto, context.config.network())) {
            context.counters.count("people.bad-signature");
            return false;
        }
        if (!rateLimits
                .computeIfAbsent(by, id -> new TokenBucket(CLAIMS_PER_SECOND, CLAIMS_AT_ONCE))
                .take(now.millis())) {
            context.counters.count("people.too-often");
            isMissingSome = true;
            return false;
        }
        keep(claim);
        return true;
    }

    private void sendAllClaims(Connection to) {
        List<byte[]> wires = claims.values().stream().map(PersonClaim::encode).toList();
        int first = 0;
        for (; wires.size() - first > ChatLimits.MAX_CLAIMS_PER_FRAME; first += ChatLimits.MAX_CLAIMS_PER_FRAME) {
            List<byte[]> some = wires.subList(first, first + ChatLimits.MAX_CLAIMS_PER_FRAME);
            context.send(to, new Frame.Claims(0, some));
        }
        sendClaims(to, wires.subList(first, wires.size()));
    }
}
