package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.Event.AddressesKept;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.Event.ClockWasAhead;
import dev.weft.controlplane.ledger.event.Event.Dead;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.ledger.event.Event.Forgotten;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.event.Event.Gone;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteTerms;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.OldCheckpoint;
import dev.weft.controlplane.ledger.event.Event.Origin;
import dev.weft.controlplane.ledger.event.Event.Outage;
import dev.weft.controlplane.ledger.event.Event.Review;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.Event.Superseding;
import dev.weft.controlplane.ledger.event.Event.Suspected;
import dev.weft.controlplane.ledger.event.Event.TermsMet;
import dev.weft.controlplane.ledger.event.Event.Unknown;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the body of each event, as the table in {@code docs/6-understand/ledger.md} has it. */
final class BodyWriter {
    private BodyWriter() {}

    private record Endpoints(List<Endpoint> all) {}

    static byte[] bodyOf(Event event) {
        return CborWriter.write(writer -> write(writer, fields(event)));
    }

    private static List<?> fields(Event event) {
        return switch (event) {
            case Genesis it ->
                List.of(
                        it.networkName(),
                        ByteBuffer.allocate(4).putInt(it.ipv4Range().network()).array(),
                        it.ipv4Range().prefixLength(),
                        it.controlKey(),
                        it.wireguardKey(),
                        it.salt());
            case Admission it -> List.of(it.invite(), it.controlKey(), it.wireguardKey(), it.proof());
            case InviteIssued it -> List.of(it.invite());
            case InviteWithdrawn it -> List.of(it.inviteKey(), it.part(), it.parts(), it.admitted());
            case Announced it ->
                List.of(
                        it.name(),
                        it.wireguardKey(),
                        new Endpoints(it.endpoints()),
                        new Endpoints(it.controlEndpoints()),
                        it.services());
            case Event.Left _ -> List.of();
            case Suspected it when it.hasPingTime() -> List.of(it.target(), it.evidence(), it.unansweredMillis());
            case Suspected it -> List.of(it.target(), it.evidence());
            case Dead it -> List.of(it.target(), it.suspicions());
            case Revoked it -> revocation(it);
            case OldCheckpoint it -> List.of(it.kept());
            case ClockWasAhead it -> List.of(it.aheadMillis());
            case AccessRules it -> List.of(hash(it.digest()), it.part(), it.parts(), it.trialMillis(), it.piece());
            case RoleSet it ->
                List.of(it.target(), EventCodec.ROLES.indexOf(it.role()), it.version(), hashes(it.upheld()));
            case Event.RecoveryKey it -> List.of(it.key());
            case Event.RecoveryBegun it -> List.of(it.designation());
            case InviteTerms it -> List.of(it.inviteKey(), it.owner(), idOrNone(it.replaces()));
            case TermsMet it -> List.of(it.inviteKey(), it.invitee(), idOrNone(it.replaces()));
            case Forgotten it -> byInvite(it.members());
            case AddressesKept it -> List.copyOf(it.attempts().entrySet());
            case Outage it -> List.of(it.slot(), it.lastedMillis(), hashes(it.silent()));
            case Stated it -> List.of(it.topic(), it.byOwners(), it.key(), it.version(), inTurns(it.fields()));
            case Superseding it -> List.of(hash(it.statement()), hashes(it.replaced()), it.isMerge());
            case Origin it -> List.of(it.device(), it.name(), hashes(it.entries()));
            case Checkpoint it -> List.of(runs(it.kept()), it.expiredBeforeMillis(), it.lasting());
            case Event.RoleTaken it -> List.of(hashes(it.promotions()));
            case Review it -> List.of(it.target(), EventCodec.STEPS.indexOf(it.step()), hashes(it.closings()));
            case Event.Copy it -> List.of(hash(it.entry()), it.part(), it.piece());
            case Event.Heard it -> List.of(hash(it.review()));
            case Unknown _ -> throw new IllegalArgumentException("an unknown event cannot be encoded");
        };
    }

    private static void write(CborWriter writer, Object field) {
        switch (field) {
            case List<?> items -> {
                writer.array(items.size());
                items.forEach(item -> write(writer, item));
                writer.end();
            }
            case Number number -> writer.number(number.longValue());
            case String text -> writer.text(text);
            case byte[] bytes -> writer.bytes(bytes);
            case Boolean flag -> writer.bool(flag);
            case NodeId node -> writer.bytes(node.toBytes());
            case PublicKey32 key -> writer.bytes(key.toBytes());
            case Invite invite -> invite.encode(writer);
            case Endpoints(List<Endpoint> all) -> Contact.encodeEndpoints(writer, all);
            case Evidence evidence -> writer.bool(evidence == Evidence.REFUSED);
            case Incarnation it -> write(writer, List.of(it.node(), it.sequence(), hash(it.shortHash())));
            case EntryRef it -> write(writer, List.of(it.author(), it.sequence()));
            case Service it ->
                write(
                        writer,
                        List.of(
                                it.name(),
                                it.port(),
                                List.copyOf(it.attributes().entrySet())));
            case Map.Entry<?, ?> pair -> write(writer, List.of(pair.getKey(), pair.getValue()));
            default -> throw new IllegalStateException("no encoding for " + field.getClass());
        }
    }

    private static List<?> revocation(Revoked revoked) {
        Cut end = revoked.end();
        List<Object> fields = new ArrayList<>(List.of(revoked.target(), end.last()));
        if (end.isExact()) {
            fields.addAll(List.of(hash(end.hash()), end.first(), hashes(end.older())));
        }
        if (revoked.parts() > 1) {
            fields.addAll(List.of(revoked.part(), revoked.parts()));
        }
        return fields;
    }

    private static List<byte[]> byInvite(List<Gone> members) {
        Map<Long, ByteArrayOutputStream> groups = new LinkedHashMap<>();
        for (Gone gone : members) {
            ByteArrayOutputStream group = groups.computeIfAbsent(gone.invite(), _ -> new ByteArrayOutputStream());
            if (group.size() == 0) {
                group.writeBytes(hash(gone.invite()));
            }
            group.writeBytes(gone.node().toBytes());
        }
        return groups.values().stream().map(ByteArrayOutputStream::toByteArray).toList();
    }

    private static List<String> inTurns(Map<String, String> fields) {
        return fields.entrySet().stream()
                .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
                .toList();
    }

    /**
     * Each run of numbers is its distance from the one before, and its length. That takes far less room than they do.
     */
    private static List<Long> runs(List<Long> numbers) {
        List<Long> runs = new ArrayList<>();
        long last = 1;
        for (long number : numbers) {
            if (runs.isEmpty() || number != last + 1) {
                runs.addAll(List.of(number - last, 0L));
            }
            runs.set(runs.size() - 1, runs.getLast() + 1);
            last = number;
        }
        return runs;
    }

    private static byte[] hash(long hash) {
        return ByteBuffer.allocate(Long.BYTES).putLong(hash).array();
    }

    private static byte[] hashes(List<Long> hashes) {
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * hashes.size());
        hashes.forEach(bytes::putLong);
        return bytes.array();
    }

    private static byte[] idOrNone(@Nullable NodeId node) {
        return node == null ? new byte[0] : node.toBytes();
    }
}
