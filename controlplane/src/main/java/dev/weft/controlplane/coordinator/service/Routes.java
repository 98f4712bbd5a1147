package dev.weft.controlplane.coordinator.service;

import dev.weft.controlplane.coordinator.protocol.Bodies.After;
import dev.weft.controlplane.coordinator.protocol.Bodies.Compare;
import dev.weft.controlplane.coordinator.protocol.Bodies.Entries;
import dev.weft.controlplane.coordinator.protocol.Bodies.Register;
import dev.weft.controlplane.coordinator.protocol.Bodies.Wanted;
import dev.weft.controlplane.coordinator.protocol.JsonText;
import dev.weft.controlplane.coordinator.protocol.Reason;
import dev.weft.controlplane.coordinator.service.core.CoordinatorCore;
import dev.weft.controlplane.coordinator.service.core.HeartbeatTimes;
import dev.weft.controlplane.coordinator.service.core.RefusedException;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.metrics.MetricsText;
import dev.weft.controlplane.time.Loops;
import dev.weft.controlplane.time.Moment;
import java.util.List;
import java.util.Map;

/** The routes of the coordinator's HTTPS interface, independent of the transport. */
final class Routes {
    private final CoordinatorCore core;
    private final HeartbeatTimes times;
    private final Loops loops;
    private final Loops.Loop requests;

    /** The result of the health check. */
    record Health(String status, String reason) {}

    /** Public information about the network. */
    record Network(String network, long heartbeatMillis, long suspectMillis, long deadMillis) {}

    Routes(CoordinatorCore core, HeartbeatTimes times, Loops loops) {
        this.loops = loops;
        this.requests = loops.open("requests");
        this.core = core;
        this.times = times;
    }

    /** Answers a request. Refusals are counted by reason. */
    Reply answer(Request request, Moment now) {
        try {
            Reply reply = route(request, now);
            // A monitor's own requests must not hide that those of the machines fail.
            if (request.method().equals("POST")) {
                requests.worked();
            }
            return reply;
        } catch (MalformedException e) {
            return refuse(Reason.MALFORMED, String.valueOf(e.getMessage()), 0);
        } catch (RefusedException e) {
            return refuse(e.reason(), String.valueOf(e.getMessage()), e.number());
        } catch (RuntimeException e) {
            requests.failed(e);
            throw e;
        }
    }

    Reply refuse(Reason reason, String detail, long number) {
        core.effects().count("refused." + reason.word());
        return Reply.problem(reason, detail, number);
    }

    private Reply route(Request request, Moment now) throws RefusedException, MalformedException {
        if (request.body().length > Request.MAX_BODY_BYTES) {
            throw new RefusedException(Reason.TOO_LARGE, "the body has more than " + Request.MAX_BODY_BYTES + " bytes");
        }
        return switch (request.method() + " " + request.path()) {
            case "GET /healthz" -> health();
            case "GET /metrics" ->
                Reply.text(
                        MetricsText.CONTENT_TYPE, MetricsPage.of(core, failure().isEmpty()));
            case "GET /v1/network" ->
                Reply.pretty(
                        200,
                        new Network(
                                core.ledger().network().toString(),
                                times.heartbeatMillis(),
                                times.suspectMillis(),
                                times.deadMillis()));
            case "GET /v1/members" -> {
                core.requireReader(request.token(), now);
                yield Reply.pretty(200, MemberList.of(core));
            }
            case "GET /v1/entries" -> {
                core.requireReader(request.token(), now);
                yield Reply.pretty(200, core.give(feedOf(request.parameters())));
            }
            case "POST /v1/register" -> Reply.json(core.register(JsonText.read(request.body(), Register.class), now));
            case "POST /v1/compare" -> {
                core.requireVisitor(request.token(), now);
                yield Reply.json(core.compare(JsonText.read(request.body(), Compare.class), now));
            }
            case "POST /v1/entries/wanted" -> {
                core.requireVisitor(request.token(), now);
                yield Reply.json(core.give(JsonText.read(request.body(), Wanted.class)));
            }
            case "POST /v1/entries" -> {
                NodeId sender = core.requireMachine(request.token(), now);
                yield Reply.json(core.take(sender, JsonText.read(request.body(), Entries.class)));
            }
            default ->
                throw new RefusedException(
                        Reason.NOT_FOUND,
                        "there is no " + request.method()
                                + " of this path: see docs/6-understand/coordinator-protocol.md");
        };
    }

    private String failure() {
        return core.storeFailure().isEmpty() ? String.join("; ", loops.failures()) : core.storeFailure();
    }

    private Reply health() {
        String failure = failure();
        return Reply.pretty(failure.isEmpty() ? 200 : 503, new Health(failure.isEmpty() ? "ok" : "failing", failure));
    }

    private static Wanted feedOf(Map<String, String> parameters) throws RefusedException {
        String author = parameters.get("author");
        String after = parameters.getOrDefault("after", "0");
        if (author == null || !after.matches("[0-9]{1,18}")) {
            throw new RefusedException(
                    Reason.MALFORMED, "specify the author: ?author=ID, optionally with &after=NUMBER");
        }
        return new Wanted(List.of(new After(author, Long.parseLong(after))));
    }
}
