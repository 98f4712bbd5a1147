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
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The bodies of the entries that decide who is a member: the genesis, invites, admissions and revocations. */
final class AdmissionCodec {
    private AdmissionCodec() {}

    static void encodeGenesis(CborWriter writer, Genesis genesis) {
        byte[] network =
                ByteBuffer.allocate(4).putInt(genesis.ipv4Range().network()).array();
        writer.array(6)
                .text(genesis.networkName())
                .bytes(network)
                .number(genesis.ipv4Range().prefixLength())
                .bytes(genesis.controlKey().toBytes())
                .bytes(genesis.wireguardKey().toBytes())
                .bytes(genesis.salt())
                .end();
    }

    static Genesis decodeGenesis(CborReader reader) throws MalformedException {
        reader.array(6);
        String name = NodeName.check(reader.text(NodeName.MAX_LENGTH));
        int network = ByteBuffer.wrap(reader.bytes(4)).getInt();
        Ipv4Range range = new Ipv4Range(network, (int) reader.number(0, 32));
        Genesis genesis = new Genesis(
                name, range, EventCodec.key(reader), EventCodec.key(reader), reader.bytes(Genesis.SALT_BYTES));
        reader.end();
        return genesis;
    }

    static void encodeInviteIssued(CborWriter writer, InviteIssued issued) {
        issued.invite().encode(writer.array(1));
        writer.end();
    }

    static InviteIssued decodeInviteIssued(CborReader reader) throws MalformedException {
        reader.array(1);
        InviteIssued issued = new InviteIssued(Invite.decode(reader));
        reader.end();
        return issued;
    }

    static void encodeInviteWithdrawn(CborWriter writer, InviteWithdrawn withdrawn) {
        writer.array(4)
                .bytes(withdrawn.inviteKey().toBytes())
                .number(withdrawn.part())
                .number(withdrawn.parts());
        writer.array(withdrawn.admitted().size());
        withdrawn.admitted().forEach(node -> writer.bytes(node.toBytes()));
        writer.end().end();
    }

    static InviteWithdrawn decodeInviteWithdrawn(CborReader reader) throws MalformedException {
        reader.array(4);
        PublicKey32 inviteKey = EventCodec.key(reader);
        int part = (int) reader.number(1, InviteWithdrawn.MAX_PARTS);
        int parts = (int) reader.number(part, InviteWithdrawn.MAX_PARTS);
        int size = reader.array(0, InviteWithdrawn.MAX_ADMITTED);
        List<NodeId> admitted = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            admitted.add(NodeId.fromBytes(reader.bytes(NodeId.BYTES)));
        }
        reader.end();
        reader.end();
        return new InviteWithdrawn(inviteKey, part, parts, List.copyOf(admitted));
    }

    static void encodeAdmission(CborWriter writer, Admission admission) {
        writer.array(4);
        admission.invite().encode(writer);
        writer.bytes(admission.controlKey().toBytes())
                .bytes(admission.wireguardKey().toBytes())
                .bytes(admission.proof())
                .end();
    }

    static Admission decodeAdmission(CborReader reader) throws MalformedException {
        reader.array(4);
        Admission admission = new Admission(
                Invite.decode(reader),
                EventCodec.key(reader),
                EventCodec.key(reader),
                reader.bytes(Crypto.SIGNATURE_BYTES));
        reader.end();
        return admission;
    }

    static void encodeRevoked(CborWriter writer, Revoked revoked) {
        Cut end = revoked.end();
        boolean isPart = revoked.parts() > 1;
        writer.array(isPart ? 7 : end.isExact() ? 5 : 2)
                .bytes(revoked.target().toBytes())
                .number(end.last());
        if (end.isExact()) {
            ByteBuffer older = ByteBuffer.allocate(Long.BYTES * end.older().size());
            end.older().forEach(older::putLong);
            writer.bytes(EventCodec.longBytes(end.hash())).number(end.first()).bytes(older.array());
        }
        if (isPart) {
            writer.number(revoked.part()).number(revoked.parts());
        }
        writer.end();
    }

    static Revoked decodeRevoked(CborReader reader) throws MalformedException {
        int size = reader.array(2, 7);
        NodeId target = NodeId.fromBytes(reader.bytes(NodeId.BYTES));
        long last = reader.number(1, Long.MAX_VALUE - 1);
        Cut end = size == 2 ? Cut.at(last) : decodeExactCut(last, reader);
        int part = size == 7 ? (int) reader.number(1, Cut.MAX_PARTS) : 1;
        int parts = size == 7 ? (int) reader.number(part, Cut.MAX_PARTS) : 1;
        reader.end();
        return new Revoked(target, end, part, parts);
    }

    private static Cut decodeExactCut(long last, CborReader reader) throws MalformedException {
        long hash = ByteBuffer.wrap(reader.bytes(Long.BYTES)).getLong();
        long first = reader.number(1, last);
        ByteBuffer bytes = ByteBuffer.wrap(reader.bytes(0, Long.BYTES * Cut.MAX_OLDER));
        List<Long> older = new ArrayList<>();
        while (bytes.remaining() >= Long.BYTES) {
            older.add(bytes.getLong());
        }
        return new Cut(last, hash, first, List.copyOf(older));
    }
}
