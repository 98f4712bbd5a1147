package dev.weft.agent.http;

import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.CallerJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.routing.Caller;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.program.http.Problem;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Tells people and reverse proxies who calls from an address. */
record CallerRoutes(AgentNode agent) {
    /** An address as logs and {@code wg} print it: in brackets, with a port, or as a prefix of one host. */
    private static final Pattern DECORATED =
            Pattern.compile("^(?:\\[(.+)](?::\\d{1,5})?|(.+\\.\\d+)(?::\\d{1,5}|/32)|([^:]*:.*)/128)$");

    private static final Pattern CONDITION = Pattern.compile("tag:[a-z0-9][a-z0-9-]*|id:[a-z2-7]{26}");
    /** Some proxies pass on the caller's own header in place of an empty one. No tag can have this name. */
    private static final String NO_TAGS = "-";

    void register(RoutesConfig routes) {
        Answers.readJson(routes, "/v1/whois", this::whois);
        // A final slash is what an empty variable leaves of a condition, and must not let everybody in.
        Answers.read(
                routes,
                ProxyRequest.PATH,
                context -> authorize(context, context.path().endsWith("/") ? conditions("") : List.of()));
        // In the path, because a proxy may pass on the caller's query.
        Answers.read(
                routes,
                ProxyRequest.PATH + "/{anyOf}",
                context -> authorize(context, conditions(context.pathParam("anyOf"))));
    }

    private CallerJson whois(Context context) {
        try {
            return identify(address("address", context.queryParams("address")));
        } catch (Caller.UnprovenException e) {
            throw new Problem(404, String.valueOf(e.getMessage()));
        }
    }

    private void authorize(Context context, List<String> anyOf) {
        context.header("Cache-Control", "no-store");
        CallerJson caller;
        try {
            caller = identify(seenByProxy(context));
        } catch (Caller.UnprovenException e) {
            throw refusal();
        }
        // A proxy may have many services behind the one port that is shared.
        boolean mustBeNamed =
                !anyOf.isEmpty() || agent.rules().rulebook(agent.snapshot()).hasShares(NodeId.parse(caller.id()));
        if (mustBeNamed
                && !anyOf.contains("id:" + caller.id())
                && caller.tags().stream().noneMatch(tag -> anyOf.contains("tag:" + tag))) {
            throw refusal();
        }
        context.header("X-Weft-Id", caller.id())
                .header("X-Weft-Name", caller.name())
                .header("X-Weft-Kind", caller.kind())
                .header("X-Weft-Tags", caller.tags().isEmpty() ? NO_TAGS : String.join(",", caller.tags()));
    }

    /**
     * A proxy sets one of the two headers, and may pass on the caller's own value of the other. The agent cannot tell
     * which, so they have to agree. Only the last entry of a list is the proxy's.
     */
    private static InetAddress seenByProxy(Context context) {
        List<String> stated = Collections.list(context.req().getHeaders(ProxyRequest.ADDRESS));
        List<String> lists = Collections.list(context.req().getHeaders(ProxyRequest.FORWARDED));
        if (lists.isEmpty()) {
            return address(ProxyRequest.ADDRESS, stated);
        }
        String list = lists.getLast();
        InetAddress appended = address(ProxyRequest.FORWARDED, List.of(list.substring(list.lastIndexOf(',') + 1)));
        if (!stated.isEmpty() && !address(ProxyRequest.ADDRESS, stated).equals(appended)) {
            throw new Problem(
                    403,
                    ProxyRequest.ADDRESS + " and " + ProxyRequest.FORWARDED
                            + " name different callers; the proxy should pass on neither from the caller");
        }
        return appended;
    }

    /** The proxy may show it to a stranger, so it tells nothing about the network. */
    private static Problem refusal() {
        return new Problem(
                403,
                "this device cannot be identified, or lacks the required tag or id; on the server,"
                        + " 'weft whois ADDRESS' shows what is known about it");
    }

    private static List<String> conditions(String text) {
        List<String> conditions = List.of(text.toLowerCase(Locale.ROOT).split(",", -1));
        if (!conditions.stream().allMatch(CONDITION.asMatchPredicate())) {
            throw Problem.ofField(
                    "anyOf", "end the path with tag:NAME or id:ID (all 26 characters), or several separated by commas");
        }
        return conditions;
    }

    private static InetAddress address(String field, List<String> values) {
        if (values.size() != 1) {
            throw Problem.ofField(field, "send " + field + " exactly once, with the caller's IP address");
        }
        return RequestException.checked(field, () -> parse(values.get(0).strip()));
    }

    private CallerJson identify(InetAddress address) throws Caller.UnprovenException {
        Snapshot snapshot = agent.snapshot();
        Caller caller = Caller.at(
                address,
                agent.routing().peerFor(address),
                snapshot,
                agent.routing().epochSeconds());
        NodeId gateway = caller.gateway();
        return new CallerJson(
                address.getHostAddress(),
                caller.id().toString(),
                caller.name(),
                gateway == null ? "member" : "guest",
                agent.rules().rulebook(snapshot).tags().getOrDefault(caller.id(), List.of()),
                gateway == null ? null : NamedNodeJson.of(gateway, snapshot.view()));
    }

    private static InetAddress parse(String text) {
        return Endpoint.parseAddress(DECORATED.matcher(text).replaceFirst("$1$2$3"));
    }
}
