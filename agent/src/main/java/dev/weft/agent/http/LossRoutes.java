package dev.weft.agent.http;

import dev.weft.agent.diagnosis.BackupMark;
import dev.weft.agent.diagnosis.Risks;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.FindingJson;
import dev.weft.agent.http.json.RisksJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.os.Clock;
import io.javalin.config.RoutesConfig;

/** What an owner asks before a machine is lost. */
record LossRoutes(AgentNode agent) {
    void register(RoutesConfig routes) {
        Answers.read(routes, "/v1/risks", context -> Answers.json(context, risks()));
    }

    private RisksJson risks() {
        return new RisksJson(Risks.of(
                        agent.controlPlane().snapshot(),
                        agent.stateFile(BackupMark.FILE).flatMap(BackupMark::read),
                        Clock.system().epochSeconds())
                .stream()
                .map(FindingJson::of)
                .toList());
    }
}
