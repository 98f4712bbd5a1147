package dev.weft.agent.truth;

import static dev.weft.agent.truth.Chronicle.TUNNEL_MILLIS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** Holds what the agents say of the members and their tunnels against the chronicle. */
final class TruthJudge implements Judge {
    /** Events are on their way while a list is read. */
    private static final Duration DELIVERY = Duration.ofMillis(300);

    private final Story story;
    private final Site site;
    private final Chronicle truth;
    private final Falsehoods judge;
    private final Map<Integer, NewsJudge> listeners = new HashMap<>();
    private final Map<Integer, Long> lastHeard = new HashMap<>();

    TruthJudge(Story story) {
        this.story = story;
        site = story.site;
        truth = story.truth;
        judge = story.falsehoods;
    }

    /** Each run of an agent begins its events anew. */
    private NewsJudge listener(int node, long now) {
        Long before = lastHeard.put(node, now);
        if (before != null && truth.hasRestarted(node, before, now)) {
            listeners.remove(node);
        }
        return listeners.computeIfAbsent(node, same -> new NewsJudge(truth, judge, node));
    }

    @Override
    public void hear(int node, long millis, boolean isHook, JsonNode json) {
        if (!isHook) {
            listener(node, millis).event(json, millis);
        }
    }

    @Override
    public void look(int node) {
        List<Screens> read = new ArrayList<>();
        BooleanSupplier agrees = () -> {
            read.add(0, Screens.read(site, node, truth));
            story.listen();
            return listener(node, site.millis()).agreesWith(read.get(0));
        };
        // Reading the screens can take seconds, in which an event may overtake the list.
        boolean addsUp = agrees.getAsBoolean() || site.stage.within(DELIVERY, agrees);
        Screens screens = read.get(0);
        long now = screens.millis();
        judge.listenTo(node, now);
        judge.require(addsUp, "the events add up to the list", screens.membersText());
        new ScreenJudge(truth, judge, screens).judge();
        screens.members().forEach((other, member) -> {
            JsonNode tunnel = member.required("tunnel");
            if (ScreenJudge.isUp(tunnel)
                    && truth.always(TUNNEL_MILLIS, now, then -> then.connects(node, other) && then.acts(node))) {
                judge.about(other, now).require(pings(node, other), "a tunnel that is up carries a ping", tunnel);
            }
        });
    }

    /** A busy machine may answer too late for the first, and a trial of another path may cost one. */
    private boolean pings(int from, int to) {
        return IntStream.range(0, 2).anyMatch(attempt -> site.machine(from).pings(site.machine(to)));
    }
}
