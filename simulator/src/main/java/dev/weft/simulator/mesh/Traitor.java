package dev.weft.simulator.mesh;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.ledger.trust.Act;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.nodeplane.wire.Message;
import dev.weft.controlplane.nodeplane.wire.Message.Ack;
import dev.weft.controlplane.nodeplane.wire.Message.Gossip;
import dev.weft.controlplane.nodeplane.wire.Message.Have;
import dev.weft.controlplane.nodeplane.wire.Message.Head;
import dev.weft.controlplane.nodeplane.wire.Message.Nack;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import dev.weft.controlplane.nodeplane.wire.Message.PingRequest;
import dev.weft.controlplane.nodeplane.wire.Message.Range;
import dev.weft.controlplane.nodeplane.wire.Message.RelayedAck;
import dev.weft.controlplane.nodeplane.wire.Message.Want;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.nodeplane.wire.PacketCodec;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * A malicious member. It uses the keys and ledger of a formerly honest node to send harmful messages, properly sealed
 * and signed. It responds to probes so that it is not declared dead, but serves no requested entries.
 */
final class Traitor {
    private static final int MAX_BRANCHES = 12;
    private static final int FLOOD = 300;
    private static final List<Vice> VICES = List.of(Vice.values());

    private final World world;
    private final Machines machines;
    private final SimulatedNode node;
    private final RandomGenerator random;
    private final Ledger ledger;
    private final SealedDatagrams sealed;
    private final PublicKey32 publicKey;
    private final List<Vice> vices = new ArrayList<>();
    private final long periodMillis;
    private Entry head;
    private int branches;

    /** {@link Detail} includes constants with the same names. A separate enum keeps the switch exhaustive. */
    private enum Vice {
        /** Accuses live members, in their current and future incarnations, or lists them in outages. */
        SLANDER,
        /** Sends different entries with the same sequence number to different peers. */
        EQUIVOCATION,
        /** Withholds the entry that its next one builds on. */
        WITHHOLDING,
        /** Announces false facts about itself. */
        IMPOSTURE,
        /** Revokes members without authority, and withdraws other members' invites. */
        PRESUMPTION,
        /** Sends entries that are unreadable or not signed by their claimed author. */
        FORGERY,
        /** Floods a peer with datagrams. */
        FLOOD,
        /** Writes a checkpoint that releases entries that still count and keeps entries that never existed. */
        AMNESIA,
        /** Rewrites its history with a backdated entry under an old sequence number, as a key thief would. */
        ANTEDATING,

        /** Signs what only owners may: roles, tagged invites and lists of forgotten members. Only in governed runs. */
        USURPATION
    }

    Traitor(World world, Machines machines, SimulatedNode node) {
        this.world = world;
        this.machines = machines;
        this.node = node;
        this.random = world.random;
        this.ledger = node.loadLedger();
        this.publicKey = world.crypto.signingPublicKey(node.keys().signing());
        this.head = ledger.feeds().head(node.id).orElseThrow();
        node.lastGenuine = head.sequence();
        this.sealed = new SealedDatagrams(
                world.crypto, ledger.network(), node.id, node.keys().control(), random);
        sealed.startSession(head.sequence() + 1);
        for (Vice vice : VICES) {
            if (vice == Vice.USURPATION ? world.isGoverned : random.nextInt(3) > 0) {
                vices.add(vice);
            }
        }
        this.periodMillis = random.nextLong(50, 1_500);
    }

    void begin() {
        world.schedule.in(random.nextLong(1, 2 * periodMillis), () -> {
            if (node.traitor == this && world.isHarmful()) {
                if (!vices.isEmpty()) {
                    act(vices.get(random.nextInt(vices.size())));
                }
                begin();
            }
        });
    }

    private void act(Vice vice) {
        world.report.count(Detail.valueOf(vice.name()));
        NodeRecord victim = anyRecord();
        switch (vice) {
            case SLANDER -> slander(victim);
            case EQUIVOCATION -> equivocate(victim);
            case WITHHOLDING -> {
                write(imposture(victim));
                sendToSome(write(imposture(victim)));
            }
            case IMPOSTURE -> sendToSome(write(imposture(victim)));
            case PRESUMPTION -> sendToSome(write(presumption(victim)));
            case FORGERY -> forge(victim);
            case FLOOD -> flood(victim.id());
            case AMNESIA -> sendToSome(write(amnesia()));
            case ANTEDATING -> antedate(victim);
            case USURPATION -> usurp(victim);
        }
    }

    private NodeRecord anyRecord() {
        List<NodeRecord> records = List.copyOf(ledger.records());
        return records.get(random.nextInt(records.size()));
    }

    private void slander(NodeRecord victim) {
        if (world.hasOutages && random.nextBoolean()) {
            List<Long> silent = ledger.records().stream()
                    .filter(record -> random.nextBoolean())
                    .map(record -> record.incarnation().shortHash())
                    .toList();
            sendToSome(write(new Event.Outage(random.nextInt(Event.Outage.SLOTS), 0, silent)));
            return;
        }
        Incarnation life = random.nextInt(3) > 0
                ? victim.incarnation()
                : new Incarnation(victim.id(), victim.incarnation().sequence() + random.nextInt(9), random.nextLong());
        Entry suspicion = write(new Event.Suspected(life, Event.Evidence.SILENT));
        sendToSome(suspicion, write(new Event.Dead(life, List.of(suspicion.ref()))));
    }

    private Event imposture(NodeRecord like) {
        return new Event.Announced(
                like.name(), like.wireguardKey(), List.of(), List.of(Endpoint.of(node.address)), List.of());
    }

    /** Even a traitor may validly revoke the members it invited, directly or indirectly. */
    private Event presumption(NodeRecord victim) {
        Invite invite = victim.invite();
        if (invite == null || random.nextBoolean()) {
            world.rights.onceOwner(node.id, () -> world.condemned.add(victim.id()));
            if (ledger.rights().may(node.id, Act.revoke(victim.id()))) {
                world.condemned.add(victim.id());
            }
            return new Event.Revoked(victim.id(), 1 + random.nextInt(9));
        }
        world.rights.onceOwner(node.id, () -> world.withdrawn.add(invite.inviteKey()));
        boolean isAbove =
                invite.inviterId().equals(node.id) || ledger.rights().may(node.id, Act.revoke(invite.inviterId()));
        if (isAbove) {
            world.withdrawn.add(invite.inviteKey());
        }
        return new Event.InviteWithdrawn(invite.inviteKey(), 1, 1, List.of());
    }

    private void usurp(NodeRecord victim) {
        switch (random.nextInt(4)) {
            case 0 -> sendToSome(friend());
            case 1 -> {
                world.rights.onceOwner(node.id, () -> world.condemned.add(victim.id()));
                sendToSome(write(new Event.Forgotten(List.of(new Event.Gone(victim.id(), 0)))));
            }
            default -> sendToSome(write(role(random.nextBoolean() ? victim.id() : node.id, head)));
        }
    }

    private Event role(NodeId target, Entry after) {
        Role role = List.of(Role.values()).get(random.nextInt(Role.values().length));
        world.rights.signed(node.id, after.sequence() + 1, target, role);
        world.rights.onceOwner(node.id, () -> world.roleChanged.add(target));
        return new Event.RoleSet(target, role, random.nextInt(1, 5), List.of());
    }

    /** The admission of a machine that never runs, with a tag. */
    private Entry friend() {
        PrivateKey32 key = PrivateKey32.random(random);
        long now = world.trueWallMillis();
        Invite invite = Invite.sign(
                        world.crypto,
                        node.keys().signing(),
                        ledger.network(),
                        world.crypto.signingPublicKey(key),
                        false,
                        now + 60_000,
                        1)
                .signedWith(
                        new JoinTerms(List.of("boss"), 0),
                        world.crypto,
                        node.keys().signing());
        return Enrolment.FirstEntry.admission(
                world.crypto,
                IdentityKeys.random(random),
                new InviteToken(
                        invite,
                        key,
                        List.of(new Contact(
                                node.id,
                                world.crypto.agreementPublicKey(node.keys().control()),
                                List.of(Endpoint.of(node.address))))),
                now);
    }

    private Event amnesia() {
        List<Long> kept = LongStream.range(2, head.sequence() + 2)
                .filter(number -> random.nextInt(4) == 0)
                .limit(Event.OldCheckpoint.MAX_KEPT)
                .boxed()
                .toList();
        return random.nextBoolean()
                ? new Event.OldCheckpoint(kept)
                : new Event.Checkpoint(kept, Long.MAX_VALUE, random.nextInt(4));
    }

    private void equivocate(NodeRecord victim) {
        if (branches++ < MAX_BRANCHES) {
            Entry before = head;
            Entry one = write(new Event.Suspected(victim.incarnation(), Event.Evidence.REFUSED));
            sendToSome(one);
            head = before;
            sendToSome(write(imposture(victim)));
            head = random.nextBoolean() ? head : one;
        }
    }

    private void antedate(NodeRecord victim) {
        List<Entry> own = ledger.feeds().counting(node.id);
        if (!own.isEmpty() && branches++ < MAX_BRANCHES) {
            Entry after = own.get(random.nextInt(own.size()));
            Event event = world.isGoverned && random.nextBoolean()
                    ? role(victim.id(), after)
                    : random.nextBoolean() ? imposture(victim) : presumption(victim);
            sendToSome(sign(after, after.time() + 1, EventCodec.kind(event), EventCodec.encode(event)));
        }
    }

    private void forge(NodeRecord victim) {
        Entry entry = head;
        byte[] wire = ledger.feeds().head(victim.id()).orElse(entry).wire();
        wire[random.nextInt(wire.length)] ^= (byte) (1 + random.nextInt(255));
        byte[] body = new byte[random.nextInt(200)];
        random.nextBytes(body);
        Entry unknown = writeRaw(random.nextInt(30), body);
        for (NodeId to : some()) {
            sendTo(to, new Packet(new Gossip(random.nextLong()), List.of(wire, unknown.wire())));
        }
    }

    private void flood(NodeId victim) {
        for (int i = 0; i < FLOOD; i++) {
            NodeId of = anyRecord().id();
            Message message = switch (random.nextInt(6)) {
                case 0 -> new Ping(random.nextLong() >>> 1, random.nextLong());
                case 1 -> new Want(random.nextLong() >>> 1, List.of(new Range(of, 0, Long.MAX_VALUE)));
                case 2 -> new Have(List.of(new Head(of, Long.MAX_VALUE, random.nextLong())));
                case 3 -> new PingRequest(random.nextLong() >>> 1, of);
                case 4 -> new RelayedAck(random.nextLong() >>> 1, of);
                default -> new Gossip(random.nextLong());
            };
            sendTo(victim, Packet.of(message, List.of()));
        }
    }

    private Entry write(Event event) {
        return writeRaw(EventCodec.kind(event), EventCodec.encode(event));
    }

    private Entry writeRaw(int kind, byte[] body) {
        head = sign(head, HybridTime.next(head.time(), world.clock(node).wallMillis()), kind, body);
        return head;
    }

    private Entry sign(Entry after, long time, int kind, byte[] body) {
        Entry entry = Entry.sign(
                world.crypto, node.keys().signing(), publicKey, after.sequence() + 1, after.hash(), time, kind, body);
        ledger.offer(entry);
        return entry;
    }

    private List<NodeId> some() {
        return ledger.records().stream()
                .map(NodeRecord::id)
                .filter(id -> !id.equals(node.id) && random.nextInt(3) == 0)
                .toList();
    }

    private void sendToSome(Entry... entries) {
        some().forEach(to -> sendTo(to, Packet.of(new Gossip(ledger.digest()), List.of(entries))));
    }

    private void sendTo(NodeId to, Packet packet) {
        SimulatedNode receiver = world.nodeOf(to).orElse(null);
        if (receiver == null || to.equals(node.id)) {
            return;
        }
        ledger.record(to)
                .flatMap(record -> sealed.seal(to, record.controlKey(), PacketCodec.encode(packet)))
                .ifPresent(datagram -> machines.transmit(node, new Step.Send(receiver.address, datagram, null)));
    }

    /** Stores the received entries and responds to probes. */
    void receive(byte[] received) {
        byte[] datagram = sealed.unmask(received);
        if (datagram[1] != SealedDatagrams.SEALED) {
            return;
        }
        SealedDatagrams.Opened opened =
                sealed.open(datagram, id -> ledger.record(id).map(NodeRecord::controlKey));
        if (opened.dropReason() != null) {
            return;
        }
        try {
            Packet packet = PacketCodec.decode(opened.plaintext());
            for (byte[] wire : packet.entries()) {
                ledger.offer(Entry.decode(wire, LedgerLimits.MAX_ENTRY_BYTES));
            }
            answer(opened.sender(), packet.message());
        } catch (MalformedException | IllegalArgumentException e) {
            world.note("a traitor hears what another one has made up");
        }
    }

    private void answer(NodeId sender, Message message) {
        if (message instanceof Ping ping) {
            long digest = random.nextBoolean() ? ping.digest() : random.nextLong();
            sendTo(sender, Packet.of(new Ack(ping.probeId(), digest), List.of()));
        } else if (message instanceof PingRequest request) {
            Message lie = random.nextBoolean()
                    ? new RelayedAck(request.probeId(), request.target())
                    : new Nack(request.probeId(), request.target());
            sendTo(sender, Packet.of(lie, List.of()));
        }
    }
}
