package dev.weft.controlplane.ledger.event;

import static dev.weft.controlplane.ledger.event.EventCodec.hash;
import static dev.weft.controlplane.ledger.event.EventCodec.node;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.ledger.event.Event.InviteTerms;
import dev.weft.controlplane.ledger.event.Event.RecoveryBegun;
import dev.weft.controlplane.ledger.event.Event.RecoveryKey;
import dev.weft.controlplane.ledger.event.Event.Review;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.Event.TermsMet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies of the entries about roles, removals, replacements, devices and the recovery key. */
final class GovernanceCodec {
    /** The position in this list is a role's number on the wire. */
    private static final List<Role> ROLES = List.of(Role.MEMBER, Role.ADMIN, Role.OWNER);

    private static final List<Review.Step> STEPS = List.of(Review.Step.values());

    private GovernanceCodec() {}

    static void encode(CborWriter writer, Event event) {
        switch (event) {
            case RoleSet set ->
                writer.array(4)
                        .bytes(set.target().toBytes())
                        .number(ROLES.indexOf(set.role()))
                        .number(set.version())
                        .bytes(EventCodec.hashBytes(set.upheld()));
            case RecoveryKey named -> writer.array(1).bytes(named.key().toBytes());
            case RecoveryBegun begun -> writer.array(1).bytes(begun.designation());
            case InviteTerms terms ->
                writer.array(3)
                        .bytes(terms.inviteKey().toBytes())
                        .bool(terms.owner())
                        .bytes(bytes(terms.replaces()));
            case Event.Origin origin ->
                writer.array(3)
                        .bytes(origin.device().toBytes())
                        .text(origin.name())
                        .bytes(EventCodec.hashBytes(origin.entries()));
            case Event.RoleTaken taken -> writer.array(1).bytes(EventCodec.hashBytes(taken.promotions()));
            case Review review ->
                writer.array(3)
                        .bytes(review.target().toBytes())
                        .number(STEPS.indexOf(review.step()))
                        .bytes(EventCodec.hashBytes(review.closings()));
            case Event.Copy copy ->
                writer.array(3)
                        .bytes(EventCodec.longBytes(copy.entry()))
                        .number(copy.part())
                        .bytes(copy.piece());
            case Event.Heard heard -> writer.array(1).bytes(EventCodec.longBytes(heard.review()));
            case TermsMet met ->
                writer.array(3)
                        .bytes(met.inviteKey().toBytes())
                        .bytes(met.invitee().toBytes())
                        .bytes(bytes(met.replaces()));
            default -> throw new IllegalArgumentException("an unknown event cannot be encoded");
        }
    }

    private static byte[] bytes(@Nullable NodeId node) {
        return node == null ? new byte[0] : node.toBytes();
    }

    static Event decode(int kind, CborReader reader) throws MalformedException {
        return switch (kind) {
            case EventCodec.ROLE_SET -> {
                reader.array(4);
                yield new RoleSet(
                        node(reader),
                        ROLES.get((int) reader.number(0, ROLES.size() - 1)),
                        (int) reader.number(1, RoleSet.MAX_VERSION),
                        EventCodec.hashes(reader, RoleSet.MAX_UPHELD));
            }
            case EventCodec.RECOVERY_KEY -> {
                reader.array(1);
                yield new RecoveryKey(EventCodec.key(reader));
            }
            case EventCodec.RECOVERY_BEGUN -> {
                reader.array(1);
                yield new RecoveryBegun(reader.bytes(0, LedgerLimits.MAX_ENTRY_BYTES));
            }
            case EventCodec.INVITE_TERMS -> {
                reader.array(3);
                yield new InviteTerms(EventCodec.key(reader), reader.bool(), nodeOrNone(reader));
            }
            case EventCodec.ORIGIN -> {
                reader.array(3);
                yield new Event.Origin(
                        node(reader),
                        reader.text(NodeName.MAX_LENGTH),
                        EventCodec.hashes(reader, Event.Origin.MAX_ENTRIES));
            }
            case EventCodec.ROLE_TAKEN -> {
                reader.array(1);
                yield new Event.RoleTaken(EventCodec.hashes(reader, Event.RoleTaken.MAX_PROMOTIONS));
            }
            case EventCodec.REVIEW -> {
                reader.array(3);
                yield new Review(
                        node(reader),
                        STEPS.get((int) reader.number(0, STEPS.size() - 1)),
                        EventCodec.hashes(reader, Review.MAX_CLOSINGS));
            }
            case EventCodec.COPY -> {
                reader.array(3);
                yield new Event.Copy(
                        hash(reader), (int) reader.number(1, 2), reader.bytes(1, Event.Copy.MAX_PIECE_BYTES));
            }
            case EventCodec.HEARD -> {
                reader.array(1);
                yield new Event.Heard(hash(reader));
            }
            case EventCodec.TERMS_MET -> {
                reader.array(3);
                yield new TermsMet(EventCodec.key(reader), node(reader), nodeOrNone(reader));
            }
            default -> throw new MalformedException("kind " + kind);
        };
    }

    /** Any other length than none or an id's fails the check that a body is encoded in only one way. */
    private static @Nullable NodeId nodeOrNone(CborReader reader) throws MalformedException {
        byte[] bytes = reader.bytes(0, NodeId.BYTES);
        return bytes.length == NodeId.BYTES ? NodeId.fromBytes(bytes) : null;
    }
}
