package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Dead;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.Event.Outage;
import dev.weft.controlplane.ledger.event.Event.Suspected;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The bodies of the entries that decide a member's status: announcements, suspicions, verdicts and outages. */
final class StatusCodec {
    private StatusCodec() {}

    static void encode(CborWriter writer, Announced announced) {
        writer.array(5).text(announced.name()).bytes(announced.wireguardKey().toBytes());
        Contact.encodeEndpoints(writer, announced.endpoints());
        Contact.encodeEndpoints(writer, announced.controlEndpoints());
        writer.array(announced.services().size());
        for (Service service : announced.services()) {
            writer.array(3)
                    .text(service.name())
                    .number(service.port())
                    .array(service.attributes().size());
            service.attributes()
                    .forEach((name, value) ->
                            writer.array(2).text(name).text(value).end());
            writer.end().end();
        }
        writer.end();
    }

    static Announced decodeAnnounced(CborReader reader) throws MalformedException {
        String name = NodeName.check(reader.text(NodeName.MAX_LENGTH));
        PublicKey32 wireguardKey = EventCodec.key(reader);
        List<Endpoint> endpoints = Contact.decodeEndpoints(reader, LocalFacts.MAX_ENDPOINTS);
        List<Endpoint> controlEndpoints = Contact.decodeEndpoints(reader, LocalFacts.MAX_ENDPOINTS);
        List<Service> services = EventCodec.list(reader, 0, LocalFacts.MAX_SERVICES, StatusCodec::decodeService);
        return new Announced(name, wireguardKey, endpoints, controlEndpoints, services);
    }

    static void encode(CborWriter writer, Suspected suspected) {
        writer.array(suspected.hasPingTime() ? 3 : 2);
        encodeIncarnation(writer, suspected.target());
        writer.bool(suspected.evidence() == Evidence.REFUSED);
        if (suspected.hasPingTime()) {
            writer.number(suspected.unansweredMillis());
        }
    }

    static Suspected decodeSuspected(CborReader reader, int size) throws MalformedException {
        Incarnation target = decodeIncarnation(reader);
        Evidence evidence = reader.bool() ? Evidence.REFUSED : Evidence.SILENT;
        long unanswered = size == 2 ? Suspected.NOT_REPORTED : reader.number(0, Suspected.MAX_UNANSWERED_MILLIS);
        return new Suspected(target, evidence, unanswered);
    }

    static void encode(CborWriter writer, Dead dead) {
        writer.array(2);
        encodeIncarnation(writer, dead.target());
        writer.array(dead.suspicions().size());
        for (EntryRef ref : dead.suspicions()) {
            writer.array(2).bytes(ref.author().toBytes()).number(ref.sequence()).end();
        }
        writer.end();
    }

    static Dead decodeDead(CborReader reader) throws MalformedException {
        Incarnation target = decodeIncarnation(reader);
        return new Dead(target, EventCodec.list(reader, 1, Dead.MAX_SUSPICIONS, StatusCodec::decodeRef));
    }

    private static EntryRef decodeRef(CborReader reader) throws MalformedException {
        reader.array(2);
        EntryRef ref = new EntryRef(EventCodec.node(reader), reader.number(1, Long.MAX_VALUE - 1));
        reader.end();
        return ref;
    }

    static void encode(CborWriter writer, Outage outage) {
        writer.array(3)
                .number(outage.slot())
                .number(outage.lastedMillis())
                .bytes(EventCodec.hashBytes(outage.silent()));
    }

    static Outage decodeOutage(CborReader reader) throws MalformedException {
        int slot = (int) reader.number(0, Outage.SLOTS - 1);
        long lastedMillis = reader.number(0, Outage.MAX_LASTED_MILLIS);
        return new Outage(slot, lastedMillis, EventCodec.hashes(reader, Outage.MAX_SILENT));
    }

    private static Service decodeService(CborReader reader) throws MalformedException {
        reader.array(3);
        String name = reader.text(64);
        int port = (int) reader.number(1, 65535);
        Map<String, String> attributes = new TreeMap<>();
        for (int left = reader.array(0, Service.MAX_ATTRIBUTES); left > 0; left--) {
            reader.array(2);
            attributes.put(reader.text(Service.MAX_KEY_LENGTH), reader.text(Service.MAX_VALUE_LENGTH));
            reader.end();
        }
        reader.end();
        reader.end();
        return new Service(name, port, attributes);
    }

    private static void encodeIncarnation(CborWriter writer, Incarnation target) {
        writer.array(3)
                .bytes(target.node().toBytes())
                .number(target.sequence())
                .bytes(EventCodec.longBytes(target.shortHash()))
                .end();
    }

    private static Incarnation decodeIncarnation(CborReader reader) throws MalformedException {
        reader.array(3);
        Incarnation target =
                new Incarnation(EventCodec.node(reader), reader.number(1, Long.MAX_VALUE - 1), EventCodec.hash(reader));
        reader.end();
        return target;
    }
}
