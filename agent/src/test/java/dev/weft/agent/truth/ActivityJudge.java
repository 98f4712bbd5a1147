package dev.weft.agent.truth;

import static dev.weft.agent.truth.Chronicle.NOTICE_MILLIS;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weft.controlplane.planes.PlaneKind;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the console's tab Activity as the page does. Its last row about a member must agree with what is so. */
public final class ActivityJudge implements Judge {
    public static final String RETURN = "Activity tells of the return of a member that is there";
    public static final String ABSENCE = "Activity does not end with the return of a member that is away";
    public static final String JUST_BEFORE = "just before, it had announced: ";

    /** As in activity.js, with the topic Availability and after "Show earlier". */
    private static final String REQUEST =
            "/v1/ledger?routine=false&topic=availability&cutOff=true&newest=true&limit=1000";

    private static final Pattern GONE = Pattern.compile("^(shut its agent down|stopped its agent|was marked as off)");
    private static final Pattern BACK = Pattern.compile("^(came back|started again|answered|was heard from again)");
    private static final Pattern LOST = Pattern.compile("^marked (\\S+) as offline|^lost contact with .* once: (.*)");
    private static final Pattern REACHED = Pattern.compile("^reached (.*) again");

    private final Site site;
    private final Chronicle truth;
    private final Falsehoods judge;

    private record Row(long millis, int author, String text) {}

    public ActivityJudge(Story story) {
        site = story.site;
        truth = story.truth;
        judge = story.falsehoods;
    }

    @Override
    public void look(int node) {
        Map<Integer, Row> absences = new TreeMap<>();
        Map<Integer, Row> returns = new TreeMap<>();
        for (Row row : rows(node)) {
            if (row.text.matches(".*(ended the outage|was still cut off).*")) {
                // It replaces its author's list, and does not name those that stay on it.
                absences.values().removeIf(list -> list.author == row.author && list.text.startsWith("lost contact"));
            }
            for (int member : subjects(row, GONE, LOST)) {
                absences.put(member, row);
                returns.remove(member);
            }
            for (int member : subjects(row, BACK, REACHED)) {
                returns.put(member, row);
                absences.remove(member);
            }
        }
        absences.remove(node);
        returns.remove(node);
        absences.forEach((other, row) -> requireNot(
                node,
                other,
                row,
                RETURN,
                // One that is still cut off from the member has nothing to take back. A members file carries no news.
                then -> then.sees(node, other)
                        && (row.author == other
                                || row.author == node
                                || (then.sees(row.author, other) && then.sees(node, row.author)))
                        && Stream.of(node, other, row.author).noneMatch(each -> then.plane(each) == PlaneKind.STATIC)));
        returns.forEach((other, row) -> requireNot(node, other, row, ABSENCE, then -> then.misses(node, other)));
    }

    private void requireNot(int self, int other, Row row, String rule, Predicate<Situation> refutation) {
        boolean holds = !truth.always(NOTICE_MILLIS, site.millis(), refutation);
        judge.about(other, row.millis)
                .by(row.author)
                .require(
                        holds,
                        rule,
                        Instant.ofEpochMilli(row.millis) + " " + site.name(row.author) + " " + row.text,
                        holds ? "" : announcedJustBefore(self, other, row));
    }

    /** It helps to tell why a row is the last. */
    private String announcedJustBefore(int self, int other, Row row) {
        Instant time = Instant.ofEpochMilli(row.millis);
        List<String> texts = site.machine(self)
                .get("/v1/ledger?kind=announced&author=" + site.id(other) + "&since=" + time.minusMillis(NOTICE_MILLIS)
                        + "&until=" + time)
                .findValuesAsText("text");
        return texts.isEmpty() ? "" : JUST_BEFORE + texts;
    }

    private List<Row> rows(int node) {
        JsonNode page = site.machine(node).get(REQUEST);
        return Stream.concat(
                        page.required("entries").valueStream(),
                        page.path("reports").valueStream())
                .map(row -> new Row(
                        Screens.millis(row.required("time")),
                        site.withId(row.has("author") ? row.get("author") : row.required("id")),
                        row.required("text").asText()))
                .sorted(Comparator.comparingLong(Row::millis))
                .toList();
    }

    private List<Integer> subjects(Row row, Pattern ofAuthor, Pattern ofOthers) {
        Matcher named = ofOthers.matcher(row.text);
        if (!named.find()) {
            return ofAuthor.matcher(row.text).find() ? List.of(row.author) : List.of();
        }
        String names = named.group(1) != null ? named.group(1) : named.group(2);
        return Stream.of(names.split(", | and ", -1)).map(site::named).toList();
    }
}
