package dev.weft.agent.dns;

import java.util.List;
import java.util.Optional;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * A server's response whose aliases lead to a name for which that server has nothing. The network may know the name,
 * and a phone does not ask for it by itself.
 */
record Alias(Message response, Name target) {
    /** Empty for any other response. */
    static Optional<Alias> in(byte[] bytes) {
        return AddressQuery.parse(bytes).flatMap(Alias::in);
    }

    private static Optional<Alias> in(Message response) {
        Record question = response.getQuestion();
        List<Record> records = response.getSection(Section.ANSWER);
        if (question == null
                || question.getType() == Type.ANY
                || response.getHeader().getFlag(Flags.TC)
                || (response.getRcode() != Rcode.NOERROR && response.getRcode() != Rcode.NXDOMAIN)
                || records.stream().anyMatch(record -> record.getType() == question.getType())) {
            return Optional.empty();
        }
        // Servers list a chain in its order, and one pass cannot go round a circle.
        Name name = question.getName();
        for (Record record : records) {
            if (record instanceof CNAMERecord alias && alias.getName().equals(name)) {
                name = alias.getTarget();
            }
        }
        return name.equals(question.getName()) ? Optional.empty() : Optional.of(new Alias(response, name));
    }

    /** The client's question, about the target. */
    byte[] query() {
        Record question = response.getQuestion();
        Message query = Message.newQuery(Record.newRecord(target, question.getType(), question.getDClass()));
        return query.toWire();
    }

    /** The aliases, followed by what the response to {@link #query} says about their target. */
    byte[] completedBy(byte[] aboutTarget) {
        Message whole = response.clone();
        AddressQuery.parse(aboutTarget).ifPresent(rest -> {
            whole.getHeader().setRcode(rest.getRcode() & 0xF);
            // No signature covers the added records.
            whole.getHeader().unsetFlag(Flags.AD);
            if (rest.getHeader().getFlag(Flags.TC)) {
                whole.getHeader().setFlag(Flags.TC);
            }
            whole.removeAllRecords(Section.AUTHORITY);
            for (int section : new int[] {Section.ANSWER, Section.AUTHORITY}) {
                rest.getSection(section).forEach(record -> whole.addRecord(record, section));
            }
        });
        return whole.toWire(Message.MAXLENGTH);
    }
}
