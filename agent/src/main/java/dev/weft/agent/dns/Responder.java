package dev.weft.agent.dns;

import dev.weft.agent.hosts.HostNames;
import dev.weft.agent.hosts.NamedHost;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Answers one DNS message. Few classes use dnsjava, so that it is loaded only with the first query. */
final class Responder {
    /** Short, so that a cache hides no change of the membership. */
    static final int TTL_SECONDS = 5;

    /** The most hosts in the answer for a service. */
    static final int MAX_TARGETS = 64;

    private static final int PLAIN_UDP_BYTES = 512;

    /** Fits into the smallest IPv6 packet. */
    private static final int MAX_UDP_BYTES = 1_232;

    /** Of a whole address's name, including the root. */
    private static final int IPV4_REVERSE_LABELS = 7;

    private static final int IPV6_REVERSE_LABELS = 35;
    private static final Name ORIGIN = Name.fromConstantString(HostNames.DOMAIN + ".");

    /**
     * The response to a question.
     *
     * @param bytes the message; if the query is to be forwarded, only for the case that no server responds
     * @param maxBytes how long a response the client can take
     */
    @SuppressWarnings("ArrayRecordComponent") // only passed on
    record Reply(byte[] bytes, Handling handling, int maxBytes) {
        boolean tryUpstream() {
            return handling.isForwarded();
        }

        /** A response that came by TCP may be too long for a datagram. The client then asks by TCP itself. */
        byte[] fitting(byte[] response) {
            return response.length <= maxBytes ? response : withCode(Rcode.NOERROR, true);
        }

        /** For a query that finds no room. After a SERVFAIL, systemd-resolved would repeat it at once. */
        byte[] refusal() {
            return withCode(Rcode.REFUSED, false);
        }

        private byte[] withCode(int code, boolean isTruncated) {
            try {
                Message message = new Message(bytes);
                message.getHeader().setRcode(code);
                if (isTruncated) {
                    message.getHeader().setFlag(Flags.TC);
                }
                return message.toWire();
            } catch (IOException e) {
                return bytes;
            }
        }
    }

    private final Zone zone;
    private final Message response;
    private Handling handling = Handling.of(Handling.Action.ANSWER_FROM_ZONE);

    private Responder(Zone zone, Header asked, boolean mayForward) {
        this.zone = zone;
        response = new Message(asked.getID());
        Header header = response.getHeader();
        header.setFlag(Flags.QR);
        header.setOpcode(asked.getOpcode());
        for (int flag : new int[] {Flags.RD, Flags.CD}) {
            if (asked.getFlag(flag)) {
                header.setFlag(flag);
            }
        }
        if (mayForward) {
            header.setFlag(Flags.RA);
        }
    }

    /** Empty if the message is not a query: answering a response could start an endless exchange. */
    static Optional<Reply> reply(byte[] bytes, Zone zone, Function<List<String>, Handling> others, boolean isTcp) {
        Header header;
        try {
            header = new Header(bytes);
        } catch (IOException e) {
            return Optional.empty();
        }
        if (header.getFlag(Flags.QR)) {
            return Optional.empty();
        }
        Responder responder =
                new Responder(zone, header, others.apply(List.of()).isForwarded());
        int maxBytes = PLAIN_UDP_BYTES;
        int code;
        try {
            Message query = new Message(bytes);
            OPTRecord options = query.getOPT();
            if (options != null) {
                maxBytes = Math.max(PLAIN_UDP_BYTES, options.getPayloadSize());
            }
            code = responder.answer(query, others);
            if (options != null) {
                // Without its DO bit back, a client concludes that this server cannot pass on signatures (RFC 3225).
                int flags = options.getFlags() & ExtendedFlags.DO;
                responder.response.addRecord(new OPTRecord(MAX_UDP_BYTES, code >> 4, 0, flags), Section.ADDITIONAL);
            }
        } catch (IOException | IllegalArgumentException e) {
            code = Rcode.FORMERR;
        }
        responder.response.getHeader().setRcode(code & 0xF);
        byte[] own = responder.response.toWire(isTcp ? Message.MAXLENGTH : Math.min(MAX_UDP_BYTES, maxBytes));
        return Optional.of(new Reply(own, responder.handling, isTcp ? Message.MAXLENGTH : maxBytes));
    }

    /** Whether the response is one after which the C library asks its next server. */
    static boolean isServerFailure(byte[] response) {
        try {
            int code = new Header(response).getRcode();
            return code == Rcode.SERVFAIL || code == Rcode.NOTIMP || code == Rcode.REFUSED;
        } catch (IOException e) {
            return true;
        }
    }

    static boolean isRefusal(byte[] response) {
        try {
            return new Header(response).getRcode() == Rcode.REFUSED;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the response code, which is SERVFAIL for a question to pass on. */
    private int answer(Message query, Function<List<String>, Handling> others) {
        if (query.getHeader().getOpcode() != Opcode.QUERY) {
            return Rcode.NOTIMP;
        }
        if (query.getSection(Section.QUESTION).size() != 1) {
            return Rcode.FORMERR;
        }
        Record question = query.getQuestion();
        response.addRecord(question, Section.QUESTION);
        if (query.getOPT() != null && query.getOPT().getVersion() != 0) {
            return Rcode.BADVERS;
        }
        if (question.getDClass() != DClass.IN || question.getType() == Type.AXFR || question.getType() == Type.IXFR) {
            return Rcode.REFUSED;
        }
        if (question.getName().subdomain(ORIGIN)) {
            return answerName(question, ORIGIN);
        }
        Optional<InetAddress> address = addressIn(question.getName()).filter(zone::covers);
        if (address.isPresent()) {
            return answerAddress(question, address.get());
        }
        handling = others.apply(labelsBelow(Name.root, question.getName()));
        if (handling.otherwise() == Handling.Action.ANSWER_FROM_ZONE) {
            return answerName(question, Name.fromConstantString(zone.domain().orElseThrow() + "."));
        }
        if (handling.otherwise() == Handling.Action.ANSWER_BY_RFC) {
            return answerSpecial(
                    question,
                    SpecialUse.of(labelsBelow(Name.root, question.getName())).orElseThrow());
        }
        return handling.isForwarded() ? Rcode.SERVFAIL : Rcode.REFUSED;
    }

    private int answerSpecial(Record question, SpecialUse use) {
        addAnswers(
                question,
                use.addresses.stream()
                        .map(address -> recordOf(question.getName(), address))
                        .toList(),
                Name.fromConstantString(use.domain + "."));
        return use.exists ? Rcode.NOERROR : Rcode.NXDOMAIN;
    }

    private static Record recordOf(Name name, InetAddress address) {
        return address instanceof Inet4Address
                ? new ARecord(name, DClass.IN, TTL_SECONDS, address)
                : new AAAARecord(name, DClass.IN, TTL_SECONDS, address);
    }

    private static List<String> labelsBelow(Name apex, Name name) {
        List<String> labels = new ArrayList<>();
        for (int i = 0; i < name.labels() - apex.labels(); i++) {
            labels.add(name.getLabelString(i).toLowerCase(Locale.ROOT));
        }
        return labels;
    }

    private int answerName(Record question, Name apex) {
        Name name = question.getName();
        List<String> labels = labelsBelow(apex, name);
        Optional<List<Zone.Target>> found = zone.find(labels);
        List<Record> records = new ArrayList<>();
        if (labels.isEmpty()) {
            records.add(authority(apex));
        }
        for (Zone.Target target :
                found.orElse(List.of()).stream().limit(MAX_TARGETS).toList()) {
            if (target.port() != 0) {
                records.add(
                        new SRVRecord(name, DClass.IN, TTL_SECONDS, 0, 1, target.port(), nameOf(target.host(), apex)));
            }
            for (InetAddress address : target.host().addresses()) {
                records.add(recordOf(name, address));
            }
        }
        addAnswers(question, records, apex);
        return found.isPresent() ? Rcode.NOERROR : Rcode.NXDOMAIN;
    }

    private int answerAddress(Record question, InetAddress address) {
        Name name = question.getName();
        List<Record> records = zone.hostAt(address).stream()
                .<Record>map(host -> new PTRRecord(name, DClass.IN, TTL_SECONDS, nameOf(host, ORIGIN)))
                .toList();
        addAnswers(question, records, new Name(name, 1));
        return records.isEmpty() ? Rcode.NXDOMAIN : Rcode.NOERROR;
    }

    /** Without an answer, the authority's record says how long that may be remembered. */
    private void addAnswers(Record question, List<Record> records, Name apex) {
        response.getHeader().setFlag(Flags.AA);
        for (Record record : records) {
            if (record.getType() == question.getType() || question.getType() == Type.ANY) {
                response.addRecord(record, Section.ANSWER);
            }
        }
        if (response.getSection(Section.ANSWER).isEmpty()) {
            response.addRecord(authority(apex), Section.AUTHORITY);
        }
    }

    private static Record authority(Name apex) {
        int ttl = TTL_SECONDS;
        return new SOARecord(apex, DClass.IN, ttl, ORIGIN, ORIGIN, 1, ttl, ttl, ttl, ttl);
    }

    private static Name nameOf(NamedHost host, Name apex) {
        return Name.fromConstantString(host.name() + "." + apex);
    }

    private static Optional<InetAddress> addressIn(Name name) {
        try {
            InetAddress address = ReverseMap.fromName(name);
            int whole = address instanceof Inet4Address ? IPV4_REVERSE_LABELS : IPV6_REVERSE_LABELS;
            return name.labels() == whole ? Optional.of(address) : Optional.empty();
        } catch (UnknownHostException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
