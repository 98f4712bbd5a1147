package dev.weft.agent.cli;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.json.DnsTrialJson;
import java.io.PrintWriter;

/** Has the agent try the servers of a domain, and says what to change on those that do not answer. */
final class DnsTrial {
    private static final String PI_HOLE =
            " A Pi-hole answers only its own subnets until you run this on it: sudo pihole-FTL --config"
                    + " dns.listeningMode ALL (in a container, set FTLCONF_dns_listeningMode=ALL).";

    private DnsTrial() {}

    /** The decision stands whatever the servers do, since one may be set up later. */
    static void report(WeftCommand command, String domain, boolean isJson) {
        PrintWriter out = isJson ? command.err() : command.out();
        try {
            command.ask(Api.tryDns(new DnsTrialJson.Request(domain)))
                    .servers()
                    .forEach(server -> out.println(sentence(server)));
        } catch (RefusedException e) {
            out.println("Note: the servers were not tried: " + e.getMessage());
        }
    }

    static String sentence(DnsTrialJson.TriedJson server) {
        String warning = "Warning: " + server.address();
        return switch (server.outcome()) {
            case "answers" ->
                server.local()
                        ? server.address() + " answers, but runs on this machine and may still ignore the others."
                                + PI_HOLE
                        : server.address() + " answers this machine.";
            case "only-udp" ->
                warning + " does not answer by TCP (" + server.reason() + "), which long answers and repeated queries"
                        + " need. Open or publish its port 53 for TCP too.";
            case "only-tcp" ->
                warning + " answers only by TCP, which can delay each query by a second. Open or publish its port 53"
                        + " for UDP too.";
            case "refuses" ->
                warning + " refuses this machine's query. Allow the mesh's addresses in its settings, such as"
                        + " Unbound's access-control, and check that it knows the domain or has a server to ask.";
            case "fails" -> warning + " answers with a failure. Its log should say why.";
            default ->
                warning + " does not answer this machine (" + server.reason() + "). Check that it listens on port 53"
                        + " of that address, and that its firewall lets the members in." + PI_HOLE;
        };
    }
}
