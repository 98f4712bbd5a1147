package dev.weft.agent.truth;

import static dev.weft.agent.truth.Chronicle.HOOK_MILLIS;

import dev.weft.controlplane.planes.PlaneKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Reads Activity and {@code explain} again and again, and holds them against what they said before, the list, the
 * metrics and the hook.
 */
public final class ActivityJudge implements Judge {
    /** What a person takes from a row's words. */
    private static final Map<String, String> MEANINGS = Map.of(
            "alive",
                    "(came back online|started again|was heard from again|counted as online again|became a member again|kept restarting).*",
            "dead", "(went offline|became unreachable|did not come back|kept restarting).*",
            "stopped", "((had )?shut its agent down|stayed away|kept restarting).*",
            "restarting", "(stopped its agent in order to restart|kept restarting).*",
            "unknown", "(went unchecked|kept restarting).*");

    private final Site site;
    private final Chronicle truth;
    private final Falsehoods judge;
    private final Map<Integer, Reading> readings = new HashMap<>();
    private final List<Alert> owed = new ArrayList<>();
    private final List<Alert> paged = new ArrayList<>();

    private record Reading(long millis, List<JsonNode> rows, Screens screens) {}

    /** A failure or a return, which was told between the two times. */
    private record Alert(int self, int other, String event, long fromMillis, long untilMillis) {}

    public ActivityJudge(Story story) {
        site = story.site;
        truth = story.truth;
        judge = story.falsehoods;
    }

    @Override
    public void hear(int node, long millis, boolean isHook, JsonNode json) {
        if (isHook) {
            json.required("events")
                    .forEach(event -> paged.add(new Alert(
                            node,
                            site.withId(event.at("/member/id")),
                            event.required("event").asString(),
                            millis,
                            millis)));
        }
    }

    @Override
    public void look(int node) {
        Reading now = read(node);
        Reading last = readings.put(node, now);
        Reading before = last == null || truth.hasLostState(node, last.millis) ? now : last;
        for (int i = 0; i < before.rows.size(); i++) {
            judge.require(
                    i < now.rows.size() && before.rows.get(i).equals(now.rows.get(i)),
                    "no row of Activity changes or moves",
                    before.rows.get(i));
        }
        now.screens.members().forEach((other, member) -> {
            judge.about(other, now.millis);
            List<JsonNode> states = now.rows.stream()
                    .filter(row -> row.has("state") && site.withId(row.get("id")) == other)
                    .toList();
            lastRow(member, states);
            explanation(other, states, before, now);
            absences(node, other, states, before, now);
        });
        requirePages(node, now.millis);
    }

    /** A real agent goes on between the requests. */
    private Reading read(int node) {
        while (true) {
            long millis = site.millis();
            List<JsonNode> rows = rows(node, "");
            Screens screens = Screens.read(site, node, truth);
            if (rows.equals(rows(node, ""))) {
                return new Reading(millis, rows, screens);
            }
        }
    }

    private List<JsonNode> rows(int node, String before) {
        JsonNode page = site.machine(node).get("/v1/activity?limit=200" + before);
        List<JsonNode> rows = page.has("earlier") ? rows(node, "&before=" + page.get("earlier")) : new ArrayList<>();
        page.required("lines").forEach(rows::add);
        return rows;
    }

    private void lastRow(JsonNode member, List<JsonNode> states) {
        String status = member.required("status").asString();
        String reason = member.path("reason").asString();
        String state = !status.equals("alive") && reason.matches("stopped|restarting") ? reason : status;
        // A suspicion interrupts nothing.
        if (status.equals("suspect")) {
            return;
        }
        judge.require(
                states.isEmpty() ? state.matches("alive|unknown") : means(states.get(states.size() - 1), state),
                "the last row about a member agrees with its state",
                member,
                states);
        JsonNode shown = states.stream()
                .filter(row -> !row.get("routine").asBoolean())
                .reduce((first, second) -> second)
                .orElse(null);
        judge.require(
                (shown != null && means(shown, state))
                        || (!state.matches("dead|stopped") && (shown == null || means(shown, "alive"))),
                "the routine hides no absence and no return",
                member,
                states);
    }

    private static boolean means(JsonNode row, String state) {
        return row.get("state").asString().equals(state)
                && row.get("text").asString().matches(MEANINGS.getOrDefault(state, "ceased to be a member"));
    }

    private void explanation(int other, List<JsonNode> states, Reading before, Reading now) {
        JsonNode explanation = now.screens.explanations().get(other);
        List<JsonNode> seen = explanation
                .required("journal")
                .valueStream()
                .filter(row -> row.has("state"))
                .toList();
        judge.require(
                seen.isEmpty() == states.isEmpty()
                        && Collections.lastIndexOfSubList(states, seen) == states.size() - seen.size(),
                "explain has the last rows of Activity",
                seen,
                states);
        Map<String, Set<String>> quoted = verdicts(explanation);
        verdicts(before.screens.explanations().getOrDefault(other, explanation))
                .forEach((entry, texts) -> judge.require(
                        quoted.getOrDefault(entry, texts).containsAll(texts), "no verdict is retold", texts, quoted));
    }

    /** Their words, without the author's present name. The two sides of a fork share a number. */
    private static Map<String, Set<String>> verdicts(JsonNode explanation) {
        return explanation
                .required("entries")
                .valueStream()
                .filter(entry -> entry.has("cites"))
                .collect(Collectors.groupingBy(
                        entry -> entry.get("entry") + " " + entry.get("cites"),
                        Collectors.mapping(
                                entry -> entry.get("text").asString().replaceFirst("^\\S+ ", ""), Collectors.toSet())));
    }

    private void absences(int node, int other, List<JsonNode> states, Reading before, Reading now) {
        boolean isMissed = false;
        for (JsonNode row : states) {
            String text = row.get("text").asString();
            boolean wasMissed = isMissed;
            isMissed = means(row, "dead")
                    || text.startsWith("stayed away")
                    || (isMissed && !row.get("state").asString().matches("alive|left|revoked"));
            if (!before.rows.contains(row)
                    && !truth.ever(now.millis - before.millis, now.millis, then -> !then.watches(other))) {
                judge.require(
                        !text.matches("(went offline|came back|started again).*")
                                || truth.soFar(then -> !then.runs(other)),
                        "only who has left comes back",
                        row);
                judge.require(
                        !truth.datesRightly(node) || Screens.millis(row.get("time")) >= before.millis,
                        "a row is dated by this machine's clock",
                        row);
                if (isMissed != wasMissed && site.hasHook(node)) {
                    owed.add(new Alert(
                            node, other, isMissed ? "member-dead" : "member-recovered", before.millis, now.millis));
                }
            }
        }
        judge.require(
                (isMissed && truth.now().plane(node) != PlaneKind.STATIC)
                        == (now.screens.metric("weft_member_missed", '"' + site.id(other) + '"') == 1),
                "the metrics miss whom Activity misses, unless nobody would see a return",
                states);
    }

    private void requirePages(int node, long now) {
        if (!truth.always(HOOK_MILLIS, now, then -> then.acts(node))) {
            return;
        }
        // What was lost with the journal must not be matched with the page for a later row.
        owed.removeIf(alert -> alert.self == node && truth.hasLostState(node, alert.fromMillis));
        for (Alert alert : List.copyOf(owed)) {
            if (alert.self == node && now - alert.untilMillis > HOOK_MILLIS + site.slackMillis()) {
                Optional<Alert> page = paged.stream()
                        .filter(run -> run.self == node
                                && run.other == alert.other
                                && run.event.equals(alert.event)
                                && run.fromMillis >= alert.fromMillis)
                        .findFirst();
                page.ifPresent(paged::remove);
                owed.remove(alert);
                judge.about(alert.other, alert.fromMillis)
                        .require(page.isPresent(), "the hook tells each failure and each return in Activity", alert);
            }
        }
    }
}
