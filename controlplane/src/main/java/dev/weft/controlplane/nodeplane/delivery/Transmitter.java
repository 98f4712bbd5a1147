package dev.weft.controlplane.nodeplane.delivery;

import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.nodeplane.wire.Introduction;
import dev.weft.controlplane.nodeplane.wire.Message;
import dev.weft.controlplane.nodeplane.wire.Message.Ack;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.nodeplane.wire.PacketCodec;
import dev.weft.controlplane.nodeplane.wire.PaddedDatagrams;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Seals packets and puts them into the outbox, with as much news as fits. */
public final class Transmitter {
    private static final int MESSAGE_BYTES = 48;

    /** Minimum interval between the introductions that accompany packets to a peer that may not know this node. */
    private static final long INTRODUCTION_PERIOD_MILLIS = 1_000;

    /** Maximum peers whose last introduction time is tracked; an evicted peer may get the next one sooner. */
    private static final int MAX_INTRODUCED = 1_024;

    /** Maximum accusations piggybacked on a packet to the accused. */
    private static final int MAX_ACCUSATIONS = 3;

    private final NodeId self;
    private final CoreConfig config;
    private final Ledger ledger;
    private final LedgerMembership members;
    private final SealedDatagrams sealed;
    private final AddressBook addresses;
    private final PeerDirectory directory;
    private final FormerAddresses formerAddresses;
    private final GossipQueue news;
    private final UnsentEntries unsent;
    private final Outbox outbox;
    private final RandomGenerator random;
    private final LruMap<NodeId, Long> introducedAt = new LruMap<>(MAX_INTRODUCED);
    private final LruMap<NodeId, Long> vouchedAt = new LruMap<>(MAX_INTRODUCED);
    private final LruMap<NodeId, Boolean> lastWasMasked = new LruMap<>(MAX_INTRODUCED);
    private long rebuilds;
    /** Whether another member holds all of this node's entries: then they spread by themselves. */
    private boolean isKnown;

    public Transmitter(
            NodeId self,
            CoreConfig config,
            Ledger ledger,
            LedgerMembership members,
            SealedDatagrams sealed,
            AddressBook addresses,
            PeerDirectory directory,
            GossipQueue news,
            Outbox outbox,
            RandomGenerator random) {
        this.self = self;
        this.config = config;
        this.ledger = ledger;
        this.members = members;
        this.sealed = sealed;
        this.addresses = addresses;
        this.directory = directory;
        this.formerAddresses = new FormerAddresses(directory);
        this.news = news;
        this.outbox = outbox;
        this.random = random;
        this.unsent = new UnsentEntries(ledger);
    }

    /** What this leaves out of every packet. */
    public UnsentEntries unsent() {
        return unsent;
    }

    /** Sends the first ping of a probe, in the short form if the peer supports it. */
    public void probe(NodeId peer, Ping ping, long now) {
        send(
                peer,
                () -> withNews(peer, ping),
                key -> sealed.shortForm().ping(peer, key, ping),
                new Step.Probe(peer, ping.probeId()),
                now);
    }

    /**
     * Sends another ping for the detector, which needs to know if the host refuses it.
     *
     * @param again whether an earlier ping went unanswered; if so, fallback addresses are tried too
     */
    public void probeAgain(NodeId peer, Ping ping, boolean again, long now) {
        // News would be wasted on a peer that is probably gone, and would burden one that is merely slow.
        Packet packet = Packet.of(ping, accusationsOf(peer));
        send(peer, () -> packet, Transmitter::noShortForm, new Step.Probe(peer, ping.probeId()), now);
        if (again) {
            boolean hasFailed = ledger.record(peer)
                    .filter(record -> record.accusers().contains(self))
                    .isPresent();
            List<InetSocketAddress> further =
                    addresses.furtherAddressesOf(peer, addresses.addressesOf(peer, now), hasFailed);
            if (!further.isEmpty()) {
                sendPacket(peer, further, packet, Transmitter::noShortForm, null);
            }
        }
    }

    /** Sends a ping into the peer's tunnel if that is idle. */
    public void probeThroughIdleTunnel(NodeId peer, Ping ping) {
        addresses.behindIdleTunnel(peer).ifPresent(inside -> reply(peer, inside, ping));
    }

    /** Sends to wherever the peer is thought to be. */
    public void send(NodeId peer, Message message, long now) {
        send(peer, () -> withNews(peer, message), Transmitter::noShortForm, null, now);
    }

    /** Sends exactly this packet to wherever the peer is thought to be. */
    public void send(NodeId peer, Packet packet, long now) {
        send(peer, () -> packet, Transmitter::noShortForm, null, now);
    }

    private void send(
            NodeId peer,
            Supplier<Packet> packet,
            Function<PublicKey32, Optional<byte[]>> shortForm,
            Step.@Nullable Probe probe,
            long now) {
        List<InetSocketAddress> to = addresses.addressesOf(peer, now);
        if (!to.isEmpty()) {
            // With several addresses to try, a refusal by one says nothing about the node.
            boolean isKnownPlace = to.size() == 1;
            sendPacket(
                    peer,
                    to,
                    packet.get(),
                    isKnownPlace ? shortForm : Transmitter::noShortForm,
                    isKnownPlace ? probe : null);
        }
    }

    /** Sends an ack to the ping's source address. */
    public void acknowledge(NodeId peer, InetSocketAddress to, Ping ping) {
        long digest = ledger.digest();
        Ack ack = new Ack(ping.probeId(), digest);
        sendPacket(
                peer,
                List.of(to),
                ping.digest() == digest ? new Packet(ack, List.of()) : withNews(peer, ack),
                key -> sealed.shortForm().answer(peer, key, ping, digest),
                null);
    }

    /** Replies to the request's source address. */
    public void reply(NodeId peer, InetSocketAddress to, Message message) {
        sendPacket(peer, List.of(to), withNews(peer, message), Transmitter::noShortForm, null);
    }

    /** Replies with exactly this packet. */
    public void reply(NodeId peer, InetSocketAddress to, Packet packet) {
        sendPacket(peer, List.of(to), packet, Transmitter::noShortForm, null);
    }

    /** Sends a ping in a datagram of the given length, which may exceed that of all others. */
    public void pingPadded(NodeId peer, InetSocketAddress to, Ping ping, int bytes) {
        pingAside(peer, to, ping, datagram -> PaddedDatagrams.pad(datagram, bytes));
    }

    /** Sends a ping that will probably be lost, and so must not take the place of one whose answer is awaited. */
    public void pingAside(NodeId peer, InetSocketAddress to, Ping ping) {
        pingAside(peer, to, ping, UnaryOperator.identity());
    }

    private void pingAside(NodeId peer, InetSocketAddress to, Ping ping, UnaryOperator<byte[]> padding) {
        directory
                .controlKeyOf(peer)
                .filter(key -> sealed.hasSession())
                .flatMap(key -> sealed.seal(peer, key, PacketCodec.encode(Packet.of(ping, List.of()))))
                .map(datagram -> masked(peer, datagram, true))
                .ifPresent(datagram -> outbox.send(ping.kind().word(), to, padding.apply(datagram), null));
    }

    private static Optional<byte[]> noShortForm(PublicKey32 key) {
        return Optional.empty();
    }

    /** Members are forgotten only in a rebuild of the ledger. */
    private void dropForgottenPeers() {
        if (rebuilds != ledger.rebuilds() && !ledger.tombstones().isEmpty()) {
            rebuilds = ledger.rebuilds();
            Predicate<NodeId> isHeld = peer -> ledger.feeds().first(peer).isPresent()
                    || directory.controlKeyOf(peer).isPresent();
            sealed.retain(isHeld);
            addresses.retain(isHeld);
            formerAddresses.retain(isHeld);
            introducedAt.keySet().removeIf(isHeld.negate());
        }
    }

    private void sendPacket(
            NodeId peer,
            List<InetSocketAddress> to,
            Packet whole,
            Function<PublicKey32, Optional<byte[]>> shortForm,
            Step.@Nullable Probe probe) {
        dropForgottenPeers();
        Optional<PublicKey32> key = directory.controlKeyOf(peer);
        if (key.isEmpty() || !sealed.hasSession()) {
            return;
        }
        Packet packet = unsent.leaveOutOf(whole);
        String kind = packet.message().kind().word();
        if (packet.message() instanceof Ping ping) {
            sealed.shortForm().sent(peer, ping);
        }
        Optional<byte[]> inShort = packet.entries().isEmpty() ? shortForm.apply(key.get()) : Optional.empty();
        inShort.or(() -> sealed.seal(peer, key.get(), PacketCodec.encode(packet)))
                .map(datagram -> masked(peer, datagram, packet.message() instanceof Ping))
                .ifPresent(datagram -> to.forEach(address -> {
                    outbox.count("entries.sent", packet.entries().size());
                    outbox.send(kind, address, datagram, probe);
                }));
    }

    /** Notes the form of a datagram that has come from the peer. */
    public void heard(NodeId peer, boolean isMasked) {
        lastWasMasked.put(peer, isMasked);
    }

    /**
     * A peer that does not mask may have gone back to an earlier version, and can say so only if it is answered. Pings
     * stay masked, or two members would each wait for the other to begin.
     */
    private byte[] masked(NodeId peer, byte[] datagram, boolean isPing) {
        return ledger.record(peer)
                .filter(record -> isPing || lastWasMasked.getOrDefault(peer, true))
                .filter(NodeRecord::readsMasksAndTimes)
                .map(record -> sealed.mask(record.controlKey(), datagram))
                .orElse(datagram);
    }

    /** Whether a datagram has come from the peer in this run. */
    public boolean wasHeard(NodeId peer) {
        return addresses.wasHeard(peer);
    }

    /** Whether one has come in the last few seconds. */
    public boolean isHeard(NodeId peer, long now) {
        return addresses.isHeard(peer, now);
    }

    /** Sends an introduction, unless one was sent a moment ago. */
    public void introduce(NodeId peer, long now) {
        Long last = introducedAt.get(peer);
        if (last != null && now - last < INTRODUCTION_PERIOD_MILLIS) {
            return;
        }
        // Track only peers with a key and an address: a member may name any id in a request.
        if (directory.controlKeyOf(peer).isPresent()
                && !addresses.addressesOf(peer, now).isEmpty()) {
            introducedAt.put(peer, now);
            introduceNow(peer, now);
        }
    }

    public void introduceNow(NodeId peer, long now) {
        introduceAt(peer, addresses.addressesOf(peer, now));
    }

    /** Introduces this node to an unresponsive peer at its {@link FormerAddresses former addresses}. */
    public void seek(NodeId peer, long now) {
        List<InetSocketAddress> destinations = formerAddresses.next(peer, addresses.addressesOf(peer, now));
        if (!destinations.isEmpty()) {
            introduceAt(peer, destinations);
        }
    }

    /** Introduces this node at the peer's announced addresses, regardless of where it was last heard from. */
    public void introduceOutside(NodeId peer) {
        introduceAt(peer, addresses.announcedBy(peer));
    }

    /** Introduces this node at the given addresses. */
    public void introduceAt(NodeId peer, List<InetSocketAddress> destinations) {
        ledger.feeds().range(self, 1, 1).forEach(own -> {
            long head = unsent.sentHead();
            introduce(peer, destinations, new Introduction(own.wire(), head));
        });
    }

    /** Sends this node's admission chain to a peer that does not know its inviters, unless it was sent a moment ago. */
    public void introduceWithVouchers(NodeId peer, long now) {
        Long last = vouchedAt.get(peer);
        if (last != null && now - last < INTRODUCTION_PERIOD_MILLIS) {
            return;
        }
        vouchedAt.put(peer, now);
        ledger.feeds().range(self, 1, 1).forEach(own -> {
            long head = unsent.sentHead();
            AdmissionChain.of(own, ledger).stream()
                    .filter(voucher -> !voucher.author().equals(peer))
                    .map(voucher -> new Introduction(own.wire(), head, voucher.wire()))
                    .forEach(part -> introduce(peer, addresses.addressesOf(peer, now), part));
        });
    }

    /** Sends exactly this introduction. */
    public void introduce(NodeId peer, List<InetSocketAddress> to, Introduction introduction) {
        Optional<PublicKey32> key = directory.controlKeyOf(peer);
        if (key.isEmpty()) {
            return;
        }
        sealed.sealIntroduction(peer, key.get(), introduction.encode(), random)
                .map(datagram -> masked(peer, datagram, false))
                .ifPresent(
                        datagram -> to.forEach(address -> outbox.send(Message.INTRODUCTION, address, datagram, null)));
    }

    private Packet withNews(NodeId peer, Message message) {
        boolean isAccused =
                ledger.record(peer).filter(NodeRecord::hasSuspicions).isPresent();
        if (news.isEmpty() && !isAccused) {
            return new Packet(message, List.of());
        }
        List<Entry> riding = new ArrayList<>(accusationsOf(peer));
        if (isAccused && message instanceof Ping && members.isPresent(peer)) {
            // The few sends that an entry gets would be lost to the members that can hear it.
            return Packet.of(message, riding);
        }
        int left = SealedDatagrams.MAX_PACKET_BYTES - MESSAGE_BYTES;
        for (Entry entry : riding) {
            left -= entry.wireLength() + 3;
        }
        for (Entry entry : news.take(left, sendLimit())) {
            if (!riding.contains(entry) && riding.size() < PacketCodec.MAX_ENTRIES) {
                riding.add(entry);
            }
        }
        return Packet.of(message, riding);
    }

    /** Accusations against the peer go first, so that it can refute them. */
    private List<Entry> accusationsOf(NodeId peer) {
        return ledger.record(peer)
                .map(record -> record.suspicionEntries(MAX_ACCUSATIONS))
                .orElse(List.of());
    }

    /** A peer holds everything that is held here, so gossip to it is useless, and perhaps to others too. */
    public void peerIsInSync() {
        isKnown = true;
        news.peerIsInSync();
    }

    /** Whether any peer has turned out to hold everything that is held here. */
    public boolean isKnown() {
        return isKnown;
    }

    /** How often an entry is sent: λ · ⌈log10(n + 1)⌉ (as memberlist scales its broadcasts). */
    public int sendLimit() {
        int members = this.members.present().size() + 1;
        return config.gossipFactor() * (int) Math.ceil(Math.log10(members + 1.0));
    }

    /** The addresses currently used for a peer. */
    public List<InetSocketAddress> destinationsOf(NodeId peer, long now) {
        return addresses.addressesOf(peer, now);
    }
}
