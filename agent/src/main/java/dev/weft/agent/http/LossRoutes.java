package dev.weft.agent.http;

import dev.weft.agent.decision.Origins;
import dev.weft.agent.decision.Removals;
import dev.weft.agent.decision.json.GuestJson;
import dev.weft.agent.diagnosis.BackupMark;
import dev.weft.agent.diagnosis.Risks;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.DeviceJson;
import dev.weft.agent.http.json.FindingJson;
import dev.weft.agent.http.json.RisksJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.Views;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.time.Clock;
import dev.weft.program.http.Problem;
import io.javalin.config.RoutesConfig;

/** What an owner asks before a machine is lost, and before putting it out. */
record LossRoutes(AgentNode agent) {
    void register(RoutesConfig routes) {
        Answers.readJson(routes, "/v1/risks", context -> risks());
        Answers.readJson(
                routes,
                "/v1/devices/{name}",
                context -> device(context.pathParam("name"), Routes.flag(context, "removed")));
    }

    private DeviceJson device(String typed, boolean orRemoved) {
        Origins.Device device = new Removals(agent).find(typed, orRemoved);
        Snapshot snapshot = agent.snapshot();
        Member member = snapshot.view().member(device.id()).orElse(null);
        if (member != null) {
            return new DeviceJson(Views.member(member, agent.links(snapshot)), null);
        }
        // Another guest may have the name of a removed one.
        boolean isGuest = Guest.in(snapshot.view()).stream()
                .anyMatch(fact -> fact.value().id().equals(device.id()));
        GuestJson guest = new RoutingRoutes(agent)
                .guests().guests().stream()
                        .filter(listed -> isGuest && listed.name().equals(device.name()))
                        .findFirst()
                        .orElse(null);
        if (guest == null && !orRemoved) {
            throw new Problem(404, device.name() + " has just been removed");
        }
        return new DeviceJson(null, guest);
    }

    private RisksJson risks() {
        return new RisksJson(Risks.of(
                        agent.snapshot(),
                        agent.stateFile(BackupMark.FILE).flatMap(BackupMark::read),
                        Clock.system().epochSeconds())
                .stream()
                .map(FindingJson::of)
                .toList());
    }
}
