package dev.weft.agent.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/** Asks a recursive server for the addresses of a name. */
final class AddressQuery {
    private AddressQuery() {}

    /** Exchanges one message with a server; empty if none responds. */
    interface Servers {
        Optional<byte[]> ask(byte[] query, boolean isTcp);
    }

    /**
     * @param addresses none if the name has none
     * @param ttlSeconds the shortest of the records that lead to them
     */
    record Answer(List<InetAddress> addresses, long ttlSeconds) {}

    /** Empty if the servers are silent, fail or refuse. */
    static Optional<Answer> ask(String host, Servers servers) throws UnknownHostException {
        Name name;
        try {
            name = Name.fromString(host, Name.root);
        } catch (TextParseException e) {
            throw new UnknownHostException(host);
        }
        Optional<Message> ipv4 = exchange(name, Type.A, servers);
        if (ipv4.isEmpty()) {
            return Optional.empty();
        }
        List<Record> records = new ArrayList<>(ipv4.get().getSection(Section.ANSWER));
        exchange(name, Type.AAAA, servers).ifPresent(ipv6 -> records.addAll(ipv6.getSection(Section.ANSWER)));
        // The server has followed any aliases, so the addresses may stand under another name.
        List<InetAddress> addresses = new ArrayList<>();
        for (Record record : records) {
            if (record instanceof ARecord a) {
                addresses.add(a.getAddress());
            } else if (record instanceof AAAARecord aaaa) {
                addresses.add(aaaa.getAddress());
            }
        }
        return Optional.of(new Answer(
                addresses.stream().distinct().toList(),
                records.stream().mapToLong(Record::getTTL).min().orElse(0)));
    }

    private static Optional<Message> exchange(Name name, int type, Servers servers) {
        Message query = Message.newQuery(Record.newRecord(name, type, DClass.IN));
        return exchange(query, false, servers)
                .flatMap(response ->
                        response.getHeader().getFlag(Flags.TC) ? exchange(query, true, servers) : Optional.of(response))
                .filter(response -> response.getRcode() == Rcode.NOERROR || response.getRcode() == Rcode.NXDOMAIN);
    }

    private static Optional<Message> exchange(Message query, boolean isTcp, Servers servers) {
        return servers.ask(query.toWire(), isTcp)
                .flatMap(AddressQuery::parse)
                .filter(response -> response.getHeader().getFlag(Flags.QR)
                        && query.getQuestion().equals(response.getQuestion()));
    }

    static Optional<Message> parse(byte[] bytes) {
        try {
            return Optional.of(new Message(bytes));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
