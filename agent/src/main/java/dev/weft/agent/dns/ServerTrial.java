package dev.weft.agent.dns;

import dev.weft.agent.dns.Handling.Server;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.time.Clock;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * What a server did when this machine asked it about its domain, on the path that queries take.
 *
 * @param reason why a response is missing; empty if none is
 * @param isLocal whether the server runs on this machine, which it may treat better than others
 */
public record ServerTrial(InetAddress address, Outcome outcome, String reason, boolean isLocal) {
    /** A name that does not exist is an answer too. */
    public enum Outcome {
        ANSWERS,
        ONLY_UDP,
        ONLY_TCP,
        REFUSES,
        FAILS,
        SILENT
    }

    /** Asks all at once, by UDP and by TCP. Blocks for about the time of one turn. */
    static List<ServerTrial> of(DomainName domain, List<Turn> turns, Predicate<InetAddress> isLocal, Clock clock) {
        Name name = domain.isRoot() ? Name.root : Name.fromConstantString(domain + ".");
        byte[] query = Message.newQuery(org.xbill.DNS.Record.newRecord(name, Type.A, DClass.IN))
                .toWire();
        List<Lookup> lookups = new ArrayList<>();
        for (Turn turn : turns) {
            lookups.add(new Lookup(query, false, List.of(turn), 0));
            lookups.add(new Lookup(query, true, List.of(turn), 0));
        }
        LookupLoop.complete(lookups, clock);
        List<ServerTrial> trials = new ArrayList<>();
        for (int i = 0; i < turns.size(); i++) {
            Server server = turns.get(i).server();
            Lookup usual = lookups.get(2 * i);
            Lookup byTcp = lookups.get(2 * i + 1);
            Outcome outcome = judge(usual, byTcp);
            String reason =
                    outcome == Outcome.SILENT ? usual.reason() : outcome == Outcome.ONLY_UDP ? byTcp.reason() : "";
            trials.add(new ServerTrial(server.address(), outcome, reason, isLocal.test(server.address())));
        }
        return trials;
    }

    private static Outcome judge(Lookup usual, Lookup byTcp) {
        byte[] response = usual.response().orElse(null);
        if (response == null) {
            return Outcome.SILENT;
        } else if (Responder.isServerFailure(response)) {
            return Responder.isRefusal(response) ? Outcome.REFUSES : Outcome.FAILS;
        } else if (usual.cameByTcp()) {
            return Outcome.ONLY_TCP;
        }
        return byTcp.response().isPresent() ? Outcome.ANSWERS : Outcome.ONLY_UDP;
    }
}
