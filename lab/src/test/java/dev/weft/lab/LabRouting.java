package dev.weft.lab;

import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.http.json.FindingJson;
import java.util.List;

/** Asks the agents of a {@link LivingNetwork} for routes, exits and guests over HTTP, which starts no JVM. */
record LabRouting(LivingNetwork network) {
    private static final int OWNER = 1;

    /** Offers a range or an exit, and has it approved. */
    void offer(int router, String range, boolean masquerade) {
        post(router, "/v1/routes", new RoutesJson.Request(range, null, null, masquerade));
        if (router != OWNER) {
            network.settle(List.of(OWNER, router));
            post(OWNER, "/v1/routes/approve", new RoutesJson.Request(range, "node" + router, null, null));
        }
    }

    void withdrawOffers() {
        for (RoutesJson.RouteJson route : routes(OWNER).routes()) {
            int router = Integer.parseInt(route.router().name().substring("node".length()));
            post(router, "/v1/routes/remove", new RoutesJson.Request(route.range(), null, null, null));
        }
    }

    void useExit(int user, int exit) {
        network.settle(List.of(OWNER, user));
        post(user, "/v1/exit", new RoutesJson.Request(null, "node" + exit, null, null));
    }

    private void post(int member, String path, RoutesJson.Request request) {
        network.agent(member).post(path, request, RoutesJson.class);
    }

    RoutesJson routes(int member) {
        return network.agent(member).get("/v1/routes", RoutesJson.class);
    }

    /** Adds a guest that never connects. */
    GuestsJson.Added addGuest(String name, int gateway) {
        String key = network.lab
                .attempt(OWNER, List.of("sh", "-c", "wg genkey | wg pubkey"))
                .output();
        GuestsJson.Request request =
                new GuestsJson.Request(name, key, "node" + gateway, null, null, null, "198.18.0." + gateway, false);
        return network.agent(OWNER).post("/v1/guests", request, GuestsJson.Added.class);
    }

    GuestsJson guests() {
        return network.agent(OWNER).get("/v1/guests", GuestsJson.class);
    }

    void removeGuests() {
        guests().guests().forEach(guest -> network.agent(OWNER).delete("/v1/guests/" + guest.name(), GuestsJson.class));
    }

    /** The codes of a member's findings. */
    List<String> findings(int member) {
        return network.status(member).findings().stream().map(FindingJson::code).toList();
    }
}
