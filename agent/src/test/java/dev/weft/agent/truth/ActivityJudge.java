package dev.weft.agent.truth;

import static dev.weft.agent.truth.Chronicle.NOTICE_MILLIS;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weft.controlplane.planes.PlaneKind;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the console's tab Activity as the page does. Its last row about a member must agree with what is so. */
public final class ActivityJudge implements Judge {
    public static final String RETURN = "Activity tells of the return of a member that is there";
    public static final String ABSENCE = "Activity does not end with the return of a member that is away";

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
            for (int member : subjects(row, GONE, LOST)) {
                absences.put(member, row);
                returns.remove(member);
            }
            for (int member : subjects(row, BACK, REACHED)) {
                returns.put(member, row);
                absences.remove(member);
            }
        }
        // With a members file, no entries travel.
        require(node, absences, RETURN, (then, other) -> then.sees(node, other)
                && then.plane(node) != PlaneKind.STATIC
                && then.plane(other) != PlaneKind.STATIC);
        require(node, returns, ABSENCE, (then, other) -> then.misses(node, other));
    }

    private void require(int self, Map<Integer, Row> last, String rule, BiPredicate<Situation, Integer> refutes) {
        last.remove(self);
        last.forEach((other, row) -> judge.about(other, row.millis)
                .require(
                        !truth.always(NOTICE_MILLIS, site.millis(), then -> refutes.test(then, other)),
                        rule,
                        Instant.ofEpochMilli(row.millis) + " " + site.name(row.author) + " " + row.text));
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
        String names = Objects.requireNonNullElse(named.group(1), named.group(named.groupCount()) + "");
        return Stream.of(names.split(", | and ", -1)).map(site::named).toList();
    }
}
