package dev.weft.agent.truth;

import static dev.weft.agent.truth.Chronicle.NOTICE_MILLIS;
import static dev.weft.agent.truth.Chronicle.TUNNEL_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.truth.Site.Fault;
import dev.weft.controlplane.planes.PlaneKind;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Does things to a site, notes them, and has what the agents say judged. Closing it fails if any of that was false. */
public final class Story implements AutoCloseable {
    private static final boolean IS_VERBOSE = Boolean.getBoolean("truth.verbose");
    private static final long POLL_MILLIS = 500;

    private final Site site;
    private final Chronicle truth;
    private final Falsehoods falsehoods = new Falsehoods();
    private final Map<Integer, NewsJudge> listeners = new HashMap<>();
    private final Map<Integer, List<String>> pages = new HashMap<>();
    private final Map<Integer, PlaneKind> backups = new HashMap<>();
    private int keepaliveSeconds = 25;

    public Story(Site site) {
        this.site = site;
        this.truth = new Chronicle(site);
    }

    List<Integer> members() {
        return IntStream.rangeClosed(1, site.size()).boxed().toList();
    }

    Situation now() {
        return truth.now();
    }

    private List<Integer> acting() {
        return members().stream().filter(now()::acts).toList();
    }

    public void begin(int node, Fault fault) {
        truth.note(node + " is " + fault, now().with(node, fault, true), () -> site.set(node, fault, true));
        listen();
        if (!now().runs(node)) {
            listeners.remove(node);
        }
    }

    public void end(int node, Fault fault) {
        truth.note(node + " is no longer " + fault, now().with(node, fault, false), () -> site.set(node, fault, false));
    }

    public void split(Set<Integer> side) {
        truth.note("apart: " + side, new Situation(now().troubles(), side, now().planes()), () -> site.split(side));
    }

    public void changeSetting(int node) {
        restart(node, "config", "set", "keepaliveSeconds", Integer.toString(--keepaliveSeconds));
        keepaliveSeconds = keepaliveSeconds == 15 ? 25 : keepaliveSeconds;
    }

    void restart(int node, String... command) {
        listen();
        listeners.remove(node);
        truth.note(node + " runs " + List.of(command), now().with(node, Fault.RESTARTING, true), () -> {});
        truth.note(node + " has restarted", now().with(node, Fault.RESTARTING, false), () -> site.weft(node, command));
    }

    /** Backs up a machine whose agent does not run, or restores it if it has a backup. */
    void backUpOrRestore(int node) {
        if (backups.putIfAbsent(node, now().plane(node)) == null) {
            truth.noteBackup(node);
            truth.note(node + " is backed up", now(), () -> site.backUp(node));
        } else {
            truth.noteRestore(node);
            truth.note(node + " is restored", now().with(node, backups.get(node)), () -> site.restore(node));
        }
    }

    /** Swaps the plane of each member that can do so now. */
    public void use(PlaneKind plane) {
        use(plane, acting());
    }

    void use(PlaneKind plane, List<Integer> nodes) {
        for (int node : nodes) {
            if (now().plane(node) != plane && (plane != PlaneKind.COORDINATOR || now().talk(node, Site.COORDINATOR))) {
                AgentClient agent = new AgentClient(site.socket(node), Duration.ofMinutes(1));
                Map<String, String> request = new HashMap<>(
                        switch (plane) {
                            case GOSSIP -> Map.of();
                            case COORDINATOR -> site.coordinator();
                            case STATIC -> Map.of("membersFile", site.storeMembers(node, agent.text("/v1/export")));
                        });
                request.put("plane", plane.word());
                truth.note(
                        node + " uses " + plane,
                        now().with(node, plane),
                        () -> agent.post("/v1/plane", request, JsonNode.class));
            }
        }
    }

    public void pass(long millis) {
        site.pass(millis);
        listen();
    }

    public void await(String what, BooleanSupplier condition) {
        for (long end = site.millis() + NOTICE_MILLIS + site.slackMillis();
                !condition.getAsBoolean();
                pass(POLL_MILLIS)) {
            assertThat(site.millis()).as(() -> what + "\n" + truth).isLessThan(end);
        }
    }

    /** Waits until every agent shows what its plane can know. */
    public void awaitNotice() {
        for (int node : acting()) {
            await("node" + node + " shows what is so", () -> {
                boolean isCurrent =
                        get(node, "/v1/plane").required("trouble").asText().isEmpty()
                                == (!now().reports(node) || now().talk(node, Site.COORDINATOR));
                for (JsonNode member : get(node, "/v1/members").required("members")) {
                    int other = Screens.number(member.required("name").asText());
                    String status = member.required("status").asText();
                    isCurrent &= other == node
                            || status.equals("unknown")
                            || (now().misses(node, other)
                                    ? status.equals("dead")
                                    : status.equals("alive") || !now().sees(node, other));
                }
                return isCurrent;
            });
        }
    }

    public JsonNode get(int node, String path) {
        return new AgentClient(site.socket(node), Duration.ofMinutes(1)).get(path, JsonNode.class);
    }

    /** What the member's hook has said, without the network's name. */
    public List<String> pages(int node) {
        return pages.computeIfAbsent(node, same -> new ArrayList<>());
    }

    private NewsJudge listener(int node) {
        return listeners.computeIfAbsent(node, same -> new NewsJudge(truth, falsehoods, node));
    }

    private void listen() {
        for (Site.Told told : site.takeTold()) {
            JsonNode json;
            try {
                json = Json.tree(told.json());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            if (IS_VERBOSE) {
                System.out.println(Instant.ofEpochMilli(told.millis()) + " node" + told.node() + " "
                        + (told.isHook() ? json.path("text") : Falsehoods.brief(json.path("member"))));
            }
            falsehoods.listenTo(told.node(), told.millis());
            if (told.isHook()) {
                pages(told.node()).add(json.required("text").asText().replaceFirst("^.*?: ", ""));
                listener(told.node()).hook(json, told.millis());
            } else {
                listener(told.node()).event(json, told.millis());
            }
        }
    }

    /** Judges the screens of all agents. */
    public void look() {
        acting().forEach(this::look);
    }

    public void look(int node) {
        Screens screens;
        long end = site.millis() + site.slackMillis();
        do {
            screens = Screens.read(site, node, truth.startMillis());
            listen();
        } while (!listener(node).agreesWith(screens) && site.millis() < end);
        long now = screens.millis();
        falsehoods.listenTo(node, now);
        falsehoods.require(listener(node).agreesWith(screens), "the events add up to the list", screens.membersText());
        if (site.hasHook(node)) {
            listener(node).requireHookRuns(now, site.slackMillis());
        }
        new ScreenJudge(truth, falsehoods, screens).judge();
        screens.members().forEach((other, member) -> {
            JsonNode tunnel = member.required("tunnel");
            if (ScreenJudge.isUp(tunnel)
                    && truth.always(TUNNEL_MILLIS, now, then -> then.connects(node, other) && then.acts(node))) {
                falsehoods.require(site.pings(node, other), "a tunnel that is up carries a ping", other, tunnel);
            }
        });
        if (IS_VERBOSE) {
            System.out.println(Instant.ofEpochMilli(now) + " " + screens.statusText());
        }
    }

    @Override
    public void close() {
        listen();
        System.out.println(truth + "\n" + falsehoods.statements() + " statements were judged");
        falsehoods.all().forEach(System.out::println);
        assertThat(falsehoods.all()).isEmpty();
    }
}
