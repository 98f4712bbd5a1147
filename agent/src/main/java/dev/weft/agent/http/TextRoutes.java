package dev.weft.agent.http;

import dev.weft.agent.finding.Code;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.Views;
import dev.weft.agent.os.LineFile;
import dev.weft.program.http.Problem;
import dev.weft.program.json.Json;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/**
 * Serves the rendered output of {@code weft status} and {@code weft members}; starting a JVM to render it would take
 * ten times as long.
 */
record TextRoutes(AgentNode agent) {
    private static final String TOLD = "told-only-reachable";

    void register(RoutesConfig routes) {
        Answers.read(routes, "/v1/text/status", this::status);
        Answers.read(routes, "/v1/text/members", this::members);
    }

    private void status(Context context) throws IOException {
        StatusJson status = Views.status(agent, agent.snapshot());
        MembersJson members = Routes.flag(context, "summary") ? Views.members(agent) : null;
        if (members != null
                && !isJson(context)
                && status.findings().stream().anyMatch(finding -> finding.has(Code.ONLY_REACHABLE))
                && wasTold()) {
            status = status.without(Code.ONLY_REACHABLE);
        }
        Answers.text(
                context,
                isJson(context)
                        ? json(status)
                        : agent.text()
                                .of(status, members, Routes.flag(context, "sudo"), width(context), hasColour(context)));
    }

    /** A fixed address may be what the user wants, so the summary warns of it once. */
    private boolean wasTold() {
        return agent.stateFile(TOLD)
                .filter(mark -> {
                    boolean exists = Files.exists(mark);
                    if (!exists) {
                        new LineFile(mark, "weft told 1").write(List.of());
                    }
                    return exists;
                })
                .isPresent();
    }

    private void members(Context context) throws IOException {
        MembersJson members = Views.members(agent);
        Answers.text(
                context,
                isJson(context) ? json(members) : agent.text().of(members, width(context), hasColour(context)));
    }

    private static String json(Object answer) {
        return Json.pretty(answer) + "\n";
    }

    private static boolean isJson(Context context) {
        return Routes.flag(context, "json");
    }

    private static boolean hasColour(Context context) {
        return Routes.flag(context, "colour");
    }

    private static int width(Context context) {
        String value = context.queryParam("width");
        try {
            return value == null ? Integer.MAX_VALUE : Integer.parseUnsignedInt(value);
        } catch (NumberFormatException e) {
            throw Problem.ofField("width", "a number of characters");
        }
    }
}
