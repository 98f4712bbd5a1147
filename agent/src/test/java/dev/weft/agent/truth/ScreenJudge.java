package dev.weft.agent.truth;

import static dev.weft.agent.truth.Chronicle.GRACE_MILLIS;
import static dev.weft.agent.truth.Chronicle.NOTICE_MILLIS;
import static dev.weft.agent.truth.Chronicle.STALE_MILLIS;
import static dev.weft.agent.truth.Chronicle.TUNNEL_MILLIS;

import dev.weft.controlplane.planes.PlaneKind;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Holds what one agent shows against the chronicle, and its screens against each other. */
final class ScreenJudge {
    private static final Pattern OFFLINE = Pattern.compile("marked (\\S+) as offline");

    /** The longest life of a WireGuard session. */
    private static final long SESSION_MILLIS = 180_000;

    private final Chronicle truth;
    private final Falsehoods judge;
    private final Screens screens;
    private final int self;
    private final long now;

    ScreenJudge(Chronicle truth, Falsehoods judge, Screens screens) {
        this.truth = truth;
        this.judge = judge;
        this.screens = screens;
        this.self = screens.node();
        this.now = screens.millis();
    }

    void judge() {
        screens.members().forEach((other, member) -> {
            new StateJudge(truth, judge, self, other).judge(member, now);
            judge.about(other, now);
            freshness(other, member);
            tunnel(other, member.required("tunnel"));
            agreement(member, screens.explanations().get(other));
            explanation(other, screens.explanations().get(other));
        });
        judge.about(self, now);
        plane();
        screens.ledger().required("entries").forEach(this::entry);
        screens.ledger().path("reports").forEach(this::report);
        screens.status().required("findings").forEach(this::finding);
    }

    private void freshness(int other, JsonNode member) {
        String status = member.required("status").asString();
        if (truth.now().plane(self) == PlaneKind.STATIC) {
            judge.require(status.equals("unknown"), "a members file knows no states", member);
        } else if (truth.always(NOTICE_MILLIS, now, truth.misses(self, other))) {
            judge.require(status.equals("dead"), "an absence is noticed", member);
        } else if (truth.always(
                NOTICE_MILLIS, now, then -> then.sees(self, other) && then.plane(self) != PlaneKind.STATIC)) {
            judge.require(
                    status.equals("alive")
                            || member.path("reason").asString().equals("reported")
                            || (truth.mayBeLate() && status.equals("suspect")),
                    "a member that is there is alive",
                    member);
        }
        boolean isMissed = screens.metric("weft_member_missed", '"' + truth.site.id(other) + '"') == 1;
        judge.require(
                isMissed
                        ? !status.matches("alive|unknown")
                        : truth.ever(
                                GRACE_MILLIS + NOTICE_MILLIS,
                                now,
                                truth.misses(self, other).negate()),
                "who stays away is missed, and nobody else",
                member);
    }

    private void tunnel(int other, JsonNode tunnel) {
        if (isUp(tunnel)) {
            judge.require(
                    truth.ever(TUNNEL_MILLIS, now, then -> then.mayConnect(self, other) || !then.acts(self)),
                    "no tunnel is up without a link",
                    other,
                    tunnel);
        } else if (tunnel.required("state").asString().equals("down")) {
            // A clock that was set back costs a new handshake when the session ends; see reachability.md.
            boolean isRenewed = tunnel.path("cause").asString().equals("connecting")
                    && truth.ever(SESSION_MILLIS, now, then -> then.has(other, Condition.AHEAD, Condition.BEHIND));
            judge.require(
                    isRenewed || truth.ever(TUNNEL_MILLIS, now, then -> !then.talk(self, other)),
                    "no tunnel is down without a cause",
                    other,
                    tunnel);
        }
    }

    static boolean isUp(JsonNode tunnel) {
        return Set.of("up", "relayed").contains(tunnel.required("state").asString());
    }

    private void agreement(JsonNode member, JsonNode explanation) {
        String name = member.required("name").asString();
        String status = member.required("status").asString();
        JsonNode tunnel = member.required("tunnel");
        judge.require(
                Stream.of("status", "since", "reason", "detail")
                        .allMatch(field -> member.path(field).equals(explanation.path(field))),
                "explain agrees with the list",
                member,
                explanation);
        long count = screens.listed()
                .valueStream()
                .filter(other -> other.path("status").asString().equals(status))
                .count();
        judge.require(
                screens.status().required("members").path(status).asLong() == count
                        && screens.metric("weft_members", '"' + status + '"') == count,
                "status and metrics count as the list does",
                member);
        // The metric leaves the dead out.
        judge.require(
                (isUp(tunnel) && !status.equals("dead"))
                        == (screens.metric(
                                        "weft_tunnel_up", member.required("id").toString())
                                == 1),
                "the metrics show the list's tunnels",
                member,
                tunnel);
        judge.require(
                hasLine(
                        screens.membersText(),
                        name + " +(" + status + "|" + member.path("reason").asString(status) + ") "),
                "weft members agrees with the list",
                member,
                screens.membersText());
        judge.require(
                hasLine(screens.statusText(), tunnel.path("summary").asString() + " .*" + name)
                        && (isUp(tunnel) || !hasLine(screens.statusText(), "connected [^:\\n]*(?<!through )" + name)),
                "weft status agrees with the list",
                member,
                tunnel,
                screens.statusText());
    }

    private static boolean hasLine(String text, String beginning) {
        return Pattern.compile("^" + beginning, Pattern.MULTILINE).matcher(text).find();
    }

    private void explanation(int other, JsonNode explanation) {
        // The history is dated by this machine's own clock.
        for (String list : truth.datesRightly(self) ? List.of("entries", "history") : List.of("entries")) {
            List<Long> times = explanation.path(list).findValues("time").stream()
                    .map(Screens::millis)
                    .filter(time -> time > truth.startMillis())
                    .toList();
            judge.require(
                    times.equals(times.stream().sorted().toList()),
                    "explain keeps the order of time",
                    explanation.path(list));
        }
        explanation.required("entries").forEach(this::entry);
        for (JsonNode seen : explanation.path("history")) {
            new StateJudge(truth, judge, self, other).past(seen);
        }
    }

    private void entry(JsonNode entry) {
        long time = Screens.millis(entry.required("time"));
        int author = truth.site.named(entry.required("authorName").asString());
        if (time < truth.startMillis() || !truth.datesRightly(author)) {
            return;
        }
        judge.about(author, time);
        String text = entry.required("text").asString();
        Matcher offline = OFFLINE.matcher(text);
        if (offline.find()) {
            int other = truth.site.named(offline.group(1));
            judge.require(
                    truth.ever(NOTICE_MILLIS + truth.entriesLeadMillis(), time, then -> !then.talk(author, other)),
                    "a verdict has a cause",
                    entry);
        }
    }

    private void report(JsonNode report) {
        int other = truth.site.withId(report.required("id"));
        new StateJudge(truth, judge, self, other).past(report);
    }

    private void plane() {
        JsonNode plane = screens.plane();
        Predicate<Situation> mayBeFed = then -> then.mayTalk(self, Site.COORDINATOR);
        judge.require(
                plane.required("plane")
                        .asString()
                        .equals(truth.now().plane(self).word()),
                "the chosen plane leads",
                plane);
        judge.require(
                screens.isStale() == (screens.metric("weft_plane_stale", "") == 1)
                        && screens.isStale()
                                == screens.status().findValuesAsString("code").contains("plane-stale"),
                "status and metrics show a stale plane",
                plane);
        if (screens.isStale()) {
            judge.require(
                    truth.ever(
                            NOTICE_MILLIS,
                            now,
                            then -> !then.acts(self)
                                    || (truth.now().reports(self)
                                            && !(then.reports(self) && then.talk(self, Site.COORDINATOR)))),
                    "nothing fresh is shown as stale",
                    plane);
        } else if (truth.now().reports(self)) {
            judge.require(truth.ever(STALE_MILLIS, now, mayBeFed), "nothing stale is shown as fresh", plane);
        }
        if (truth.now().reports(self) && plane.hasNonNull("asOf") && truth.datesRightly(self)) {
            // It is given in whole seconds.
            judge.require(
                    truth.ever(STALE_MILLIS, Screens.millis(plane.get("asOf")) + 1_000, mayBeFed),
                    "a view is as of a time with news",
                    plane);
        }
    }

    private void finding(JsonNode finding) {
        if (!Set.of("warning", "error").contains(finding.required("severity").asString())) {
            return;
        }
        // A domain is withheld for what owners have decided, which the judge of access knows.
        if (finding.path("evidence").asString().contains("on hold until an owner decides")
                || truth.isOfRemovedServer(finding.path("evidence").asString())) {
            return;
        }
        String code = finding.required("code").asString();
        Set<Integer> named = finding.hasNonNull("name") && finding.hasNonNull("id")
                ? Set.of(truth.site.withId(finding.get("id")))
                : screens.listed()
                        .valueStream()
                        .filter(member -> !Set.of("left", "revoked")
                                .contains(member.path("status").asString()))
                        .map(member -> truth.site.withId(member.required("id")))
                        .filter(other -> other != self)
                        .collect(Collectors.toSet());
        judge.about(named.size() == 1 ? named.iterator().next() : self, now);
        boolean hasCause = switch (code) {
            case "plane-stale" -> screens.isStale();
            case "clock-wrong" ->
                truth.soFar(then -> then.marks().stream()
                        .anyMatch(mark -> mark.condition() == Condition.AHEAD || mark.condition() == Condition.BEHIND));
            case "fork" -> truth.mayHaveRestored();
            // They speak of what owners have decided, which the judge of access knows.
            case "decisions-conflict", "rules-ineffective", "expectation-broken" -> true;
            case "member-restarting" ->
                truth.ever(
                        3 * GRACE_MILLIS + NOTICE_MILLIS,
                        now,
                        then -> !named.stream().allMatch(then::runs));
            default ->
                truth.ever(TUNNEL_MILLIS, now, then -> named.stream().anyMatch(other -> !then.sees(self, other)));
        };
        judge.require(hasCause, "the finding " + code + " has a cause", finding.path("evidence"));
        if (finding.path("commands").toString().contains("weft up")) {
            // The advice rests on the last answer through the tunnel, and a lossy line can swallow all later ones.
            judge.require(
                    truth.ever(
                            TUNNEL_MILLIS,
                            now,
                            then -> named.stream()
                                    .anyMatch(other -> !then.acts(other) || then.has(other, Condition.LOSSY))),
                    "only an absent agent is to be started",
                    finding.path("evidence"));
        }
    }
}
