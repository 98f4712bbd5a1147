package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import java.nio.ByteBuffer;
import java.util.List;

/** The bodies of the entries that decide who is a member: the genesis, invites, admissions and revocations. */
final class AdmissionCodec {
    private AdmissionCodec() {}

    static void encode(CborWriter writer, Genesis genesis) {
        byte[] network =
                ByteBuffer.allocate(4).putInt(genesis.ipv4Range().network()).array();
        writer.array(6)
                .text(genesis.networkName())
                .bytes(network)
                .number(genesis.ipv4Range().prefixLength())
                .bytes(genesis.controlKey().toBytes())
                .bytes(genesis.wireguardKey().toBytes())
                .bytes(genesis.salt());
    }

    static Genesis decodeGenesis(CborReader reader) throws MalformedException {
        String name = NodeName.check(reader.text(NodeName.MAX_LENGTH));
        int network = ByteBuffer.wrap(reader.bytes(4)).getInt();
        Ipv4Range range = new Ipv4Range(network, (int) reader.number(0, 32));
        return new Genesis(
                name, range, EventCodec.key(reader), EventCodec.key(reader), reader.bytes(Genesis.SALT_BYTES));
    }

    static void encode(CborWriter writer, InviteWithdrawn withdrawn) {
        writer.array(4)
                .bytes(withdrawn.inviteKey().toBytes())
                .number(withdrawn.part())
                .number(withdrawn.parts());
        writer.array(withdrawn.admitted().size());
        withdrawn.admitted().forEach(node -> writer.bytes(node.toBytes()));
        writer.end();
    }

    static InviteWithdrawn decodeInviteWithdrawn(CborReader reader) throws MalformedException {
        PublicKey32 inviteKey = EventCodec.key(reader);
        int part = (int) reader.number(1, InviteWithdrawn.MAX_PARTS);
        int parts = (int) reader.number(part, InviteWithdrawn.MAX_PARTS);
        List<NodeId> admitted = EventCodec.list(reader, 0, InviteWithdrawn.MAX_ADMITTED, EventCodec::node);
        return new InviteWithdrawn(inviteKey, part, parts, admitted);
    }

    static void encode(CborWriter writer, Admission admission) {
        writer.array(4);
        admission.invite().encode(writer);
        writer.bytes(admission.controlKey().toBytes())
                .bytes(admission.wireguardKey().toBytes())
                .bytes(admission.proof());
    }

    static Admission decodeAdmission(CborReader reader) throws MalformedException {
        return new Admission(
                Invite.decode(reader),
                EventCodec.key(reader),
                EventCodec.key(reader),
                reader.bytes(Crypto.SIGNATURE_BYTES));
    }

    static void encode(CborWriter writer, Revoked revoked) {
        Cut end = revoked.end();
        boolean isPart = revoked.parts() > 1;
        writer.array(isPart ? 7 : end.isExact() ? 5 : 2)
                .bytes(revoked.target().toBytes())
                .number(end.last());
        if (end.isExact()) {
            writer.bytes(EventCodec.longBytes(end.hash())).number(end.first()).bytes(EventCodec.hashBytes(end.older()));
        }
        if (isPart) {
            writer.number(revoked.part()).number(revoked.parts());
        }
    }

    static Revoked decodeRevoked(CborReader reader, int size) throws MalformedException {
        NodeId target = EventCodec.node(reader);
        long last = reader.number(1, Long.MAX_VALUE - 1);
        Cut end = size == 2 ? Cut.at(last) : decodeExactCut(last, reader);
        int part = size == 7 ? (int) reader.number(1, Cut.MAX_PARTS) : 1;
        int parts = size == 7 ? (int) reader.number(part, Cut.MAX_PARTS) : 1;
        return new Revoked(target, end, part, parts);
    }

    private static Cut decodeExactCut(long last, CborReader reader) throws MalformedException {
        long hash = EventCodec.hash(reader);
        long first = reader.number(1, last);
        return new Cut(last, hash, first, EventCodec.hashes(reader, Cut.MAX_OLDER));
    }
}
