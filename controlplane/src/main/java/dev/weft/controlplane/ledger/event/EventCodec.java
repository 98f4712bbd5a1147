package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.Event.ClockWasAhead;
import dev.weft.controlplane.ledger.event.Event.Dead;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.Event.Suspected;
import dev.weft.controlplane.ledger.event.Event.Unknown;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Encodes and decodes events: a kind, and a body of positional CBOR. Each family of kinds has its own codec. */
public final class EventCodec {
    static final int GENESIS = 1;
    public static final int ADMISSION = 2;
    public static final int INVITE_ISSUED = 3;
    public static final int INVITE_WITHDRAWN = 4;
    public static final int ANNOUNCED = 5;
    public static final int LEFT = 6;
    public static final int SUSPECTED = 7;
    public static final int DEAD = 8;
    public static final int REVOKED = 9;
    public static final int OLD_CHECKPOINT = 10;
    public static final int CLOCK_WAS_AHEAD = 11;
    public static final int ACCESS_RULES = 12;
    public static final int ROLE_SET = 13;
    public static final int RECOVERY_KEY = 14;
    public static final int RECOVERY_BEGUN = 15;
    public static final int INVITE_TERMS = 16;
    public static final int TERMS_MET = 17;
    public static final int FORGOTTEN = 18;
    public static final int ADDRESSES_KEPT = 19;
    public static final int OUTAGE = 20;

    public static final int STATED = 30;
    public static final int SUPERSEDING = 31;
    public static final int ORIGIN = 32;
    public static final int CHECKPOINT = 33;
    public static final int ROLE_TAKEN = 34;
    public static final int REVIEW = 35;
    public static final int COPY = 36;
    public static final int HEARD = 37;

    private EventCodec() {}

    /** The kind stored in the entry. */
    public static int kind(Event event) {
        return event instanceof Unknown unknown ? unknown.kind() : event.type().kind;
    }

    /** Whether the entry is of either kind of checkpoint, readable or not. */
    public static boolean isCheckpoint(Entry entry) {
        return entry.kind() == CHECKPOINT || entry.kind() == OLD_CHECKPOINT;
    }

    /** The body stored in the entry. */
    public static byte[] encode(Event event) {
        return CborWriter.write(writer -> encode(writer, event));
    }

    private static void encode(CborWriter writer, Event event) {
        switch (event.type()) {
            case GENESIS -> AdmissionCodec.encodeGenesis(writer, (Genesis) event);
            case ADMISSION -> AdmissionCodec.encodeAdmission(writer, (Admission) event);
            case INVITE_ISSUED -> AdmissionCodec.encodeInviteIssued(writer, (InviteIssued) event);
            case ANNOUNCED -> StatusCodec.encodeAnnounced(writer, (Announced) event);
            case LEFT -> writer.array(0).end();
            case SUSPECTED -> StatusCodec.encodeSuspected(writer, (Suspected) event);
            case DEAD -> StatusCodec.encodeDead(writer, (Dead) event);
            case OUTAGE -> StatusCodec.encodeOutage(writer, (Event.Outage) event);
            case INVITE_WITHDRAWN -> AdmissionCodec.encodeInviteWithdrawn(writer, (InviteWithdrawn) event);
            case REVOKED -> AdmissionCodec.encodeRevoked(writer, (Revoked) event);
            case CHECKPOINT -> CheckpointCodec.encode(writer, (Checkpoint) event);
            case OLD_CHECKPOINT -> CheckpointCodec.encode(writer, (Event.OldCheckpoint) event);
            case CLOCK_WAS_AHEAD ->
                writer.array(1).number(((ClockWasAhead) event).aheadMillis()).end();
            case ACCESS_RULES -> encodeAccessRules(writer, (AccessRules) event);
            case ROLE_SET,
                    RECOVERY_KEY,
                    RECOVERY_BEGUN,
                    INVITE_TERMS,
                    TERMS_MET,
                    ORIGIN,
                    ROLE_TAKEN,
                    REVIEW,
                    COPY,
                    HEARD -> GovernanceCodec.encode(writer, event);
            case FORGOTTEN -> ForgettingCodec.encode(writer, (Event.Forgotten) event);
            case ADDRESSES_KEPT -> ForgettingCodec.encode(writer, (Event.AddressesKept) event);
            case STATED -> FactCodec.encode(writer, (Event.Stated) event);
            case SUPERSEDING -> FactCodec.encode(writer, (Event.Superseding) event);
            case UNKNOWN -> throw new IllegalArgumentException("an unknown event cannot be encoded");
        }
    }

    private static void encodeAccessRules(CborWriter writer, AccessRules rules) {
        writer.array(5)
                .bytes(longBytes(rules.digest()))
                .number(rules.part())
                .number(rules.parts())
                .number(rules.trialMillis())
                .bytes(rules.piece())
                .end();
    }

    /** The entry's event; {@link Unknown} for a kind from another version or an unreadable body. */
    public static Event decode(Entry entry) {
        try {
            return CborReader.read(entry.body(), reader -> decodeBody(entry.kind(), reader), EventCodec::encode);
        } catch (MalformedException | IllegalArgumentException e) {
            return new Unknown(entry.kind());
        }
    }

    private static Event decodeBody(int kind, CborReader reader) throws MalformedException {
        return switch (EventType.of(kind)) {
            case GENESIS -> AdmissionCodec.decodeGenesis(reader);
            case ADMISSION -> AdmissionCodec.decodeAdmission(reader);
            case INVITE_ISSUED -> AdmissionCodec.decodeInviteIssued(reader);
            case ANNOUNCED -> StatusCodec.decodeAnnounced(reader);
            case LEFT -> StatusCodec.decodeLeft(reader);
            case SUSPECTED -> StatusCodec.decodeSuspected(reader);
            case DEAD -> StatusCodec.decodeDead(reader);
            case OUTAGE -> StatusCodec.decodeOutage(reader);
            case INVITE_WITHDRAWN -> AdmissionCodec.decodeInviteWithdrawn(reader);
            case REVOKED -> AdmissionCodec.decodeRevoked(reader);
            case CHECKPOINT -> CheckpointCodec.decode(reader);
            case OLD_CHECKPOINT -> CheckpointCodec.decodeOld(reader);
            case CLOCK_WAS_AHEAD -> decodeClockWasAhead(reader);
            case ACCESS_RULES -> decodeAccessRules(reader);
            case ROLE_SET,
                    RECOVERY_KEY,
                    RECOVERY_BEGUN,
                    INVITE_TERMS,
                    TERMS_MET,
                    ORIGIN,
                    ROLE_TAKEN,
                    REVIEW,
                    COPY,
                    HEARD -> GovernanceCodec.decode(kind, reader);
            case FORGOTTEN -> ForgettingCodec.decodeForgotten(reader);
            case ADDRESSES_KEPT -> ForgettingCodec.decodeAddressesKept(reader);
            case STATED -> FactCodec.decode(reader);
            case SUPERSEDING -> FactCodec.decodeSuperseding(reader);
            case UNKNOWN -> throw new MalformedException("kind " + kind);
        };
    }

    private static ClockWasAhead decodeClockWasAhead(CborReader reader) throws MalformedException {
        reader.array(1);
        ClockWasAhead event = new ClockWasAhead(reader.number(1, ClockWasAhead.MAX_MILLIS));
        reader.end();
        return event;
    }

    private static AccessRules decodeAccessRules(CborReader reader) throws MalformedException {
        reader.array(5);
        long digest = ByteBuffer.wrap(reader.bytes(Long.BYTES)).getLong();
        int part = (int) reader.number(1, AccessRules.MAX_PARTS);
        int parts = (int) reader.number(part, AccessRules.MAX_PARTS);
        long trialMillis = reader.number(0, AccessRules.MAX_TRIAL_MILLIS);
        AccessRules rules =
                new AccessRules(digest, part, parts, trialMillis, reader.bytes(0, AccessRules.MAX_PIECE_BYTES));
        reader.end();
        return rules;
    }

    static byte[] longBytes(long hash) {
        return ByteBuffer.allocate(Long.BYTES).putLong(hash).array();
    }

    static byte[] hashBytes(List<Long> hashes) {
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * hashes.size());
        hashes.forEach(bytes::putLong);
        return bytes.array();
    }

    static List<Long> hashes(CborReader reader, int most) throws MalformedException {
        ByteBuffer bytes = ByteBuffer.wrap(reader.bytes(0, Long.BYTES * most));
        List<Long> hashes = new ArrayList<>();
        while (bytes.remaining() >= Long.BYTES) {
            hashes.add(bytes.getLong());
        }
        return List.copyOf(hashes);
    }

    static PublicKey32 key(CborReader reader) throws MalformedException {
        return PublicKey32.fromBytes(reader.bytes(PublicKey32.BYTES));
    }
}
