package dev.weft.simulator.intruder;

import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.nodeplane.wire.Introduction;
import dev.weft.controlplane.nodeplane.wire.Message;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.nodeplane.wire.PacketCodec;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import dev.weft.simulator.mesh.SimulatedNode;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** A peer whose every byte the test controls. It has a node's keys and feed but does nothing by itself. */
final class Puppet {
    final Author author;
    final InetSocketAddress address;
    private final NetworkId network;
    private final RandomGenerator random;
    private SealedDatagrams sealed;

    Puppet(Crypto crypto, NetworkId network, RandomGenerator random, int number) {
        this.author = new Author(crypto, random);
        this.address = SimulatedNode.addressOf(number);
        this.network = network;
        this.random = random;
        this.sealed = newRun(1);
    }

    /** Begins a new run, as a restarted node does. */
    void restart(long session) {
        sealed = newRun(session);
    }

    private SealedDatagrams newRun(long session) {
        SealedDatagrams run = new SealedDatagrams(author.crypto, network, author.id, author.keys.control(), random);
        run.startSession(session);
        return run;
    }

    byte[] seal(NodeId receiver, PublicKey32 receiverKey, byte[] plaintext) {
        return sealed.seal(receiver, receiverKey, plaintext).orElseThrow();
    }

    byte[] seal(NodeId receiver, PublicKey32 receiverKey, Message message, Entry... entries) {
        return seal(receiver, receiverKey, PacketCodec.encode(Packet.of(message, List.of(entries))));
    }

    byte[] introduce(NodeId receiver, PublicKey32 receiverKey, byte[] plaintext) {
        return sealed.sealIntroduction(receiver, receiverKey, plaintext, random).orElseThrow();
    }

    /** Opens a datagram sent to this peer and returns its message. */
    Message open(byte[] datagram, PublicKey32 senderKey) {
        return openPacket(datagram, senderKey).message();
    }

    /** Opens a datagram sent to this peer and returns the whole packet. */
    Packet openPacket(byte[] datagram, PublicKey32 senderKey) {
        try {
            return PacketCodec.decode(
                    sealed.open(datagram, sender -> Optional.of(senderKey)).plaintext());
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
    }

    /** Introduces itself with the first entry of its feed. */
    byte[] introduce(NodeId receiver, PublicKey32 receiverKey) {
        return introduce(
                receiver, receiverKey, new Introduction(author.feed.get(0).wire(), 1).encode());
    }
}
