package dev.weft.agent.dns;

import dev.weft.agent.access.Machines;
import dev.weft.agent.hosts.NameDuties;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.IpPrefix;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Puts a query to an agent's resolver without a socket, and tells where it would go from there. */
public final class ResolverProbe {
    private ResolverProbe() {}

    /** See {@link Machines#lookUp}. */
    public static Optional<String> ask(
            Snapshot snapshot, NameDuties duties, List<IpPrefix> own, InetAddress source, String name) {
        ServerChoice choice = new ServerChoice(snapshot, duties, DnsSettings.DEFAULT, own);
        Message query = Message.newQuery(
                org.xbill.DNS.Record.newRecord(Name.fromConstantString(name + "."), Type.A, DClass.IN));
        Responder.Reply reply = Responder.reply(
                        query.toWire(), new Zone(snapshot, duties), labels -> choice.handling(source, labels), false)
                .orElseThrow();
        Handling handling = reply.handling();
        Optional<String> server = handling.servers().stream()
                .filter(asked -> asked.via() != Handling.Via.NO_ROUTE)
                .map(asked -> asked.address().getHostAddress())
                .findFirst();
        if (server.isPresent()) {
            return server;
        } else if (handling.isForwarded() && handling.otherwise() != Handling.Action.FAIL) {
            return Optional.of(Machines.PUBLIC_RESOLVER);
        }
        try {
            return new Message(reply.bytes())
                    .getSection(Section.ANSWER).stream()
                            .map(answer -> ((ARecord) answer).getAddress().getHostAddress())
                            .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
