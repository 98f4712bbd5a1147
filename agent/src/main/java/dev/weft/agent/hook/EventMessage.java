package dev.weft.agent.hook;

import dev.weft.agent.http.json.EventJson;
import dev.weft.agent.link.Links;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.account.AccountEvents;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The program's input: JSON on standard input, with {@code text} also in {@code $WEFT_TEXT}.
 *
 * @param network the network's name
 * @param node this machine's name
 * @param text a one-line summary for the user
 * @param missed how many earlier events were dropped because too many arrived at once
 * @param events in the format of {@code GET /v1/events}
 */
record EventMessage(String network, String node, String text, long missed, List<EventJson> events) {
    static final String TEXT_VARIABLE = "WEFT_TEXT";
    static final String HIDDEN = "members behind NATs may just be out of reach without ";
    static final String ALONE = "this machine reaches no other member, and may be cut off itself";

    /** A run gets the newest, since they tell the present state. */
    static final int MAX_EVENTS = 1_000;

    /** The newest too, or a program that keeps failing would never name a new alert. */
    private static final int MAX_NAMED = 10;

    /** Uses the current names, because a new member announces its name only after joining. */
    static EventMessage of(Snapshot now, List<String> alerts) throws IOException {
        Map<String, String> names = now.view().members().stream()
                .collect(Collectors.toMap(member -> member.id().toString(), Member::name));
        int missed = Math.max(0, alerts.size() - MAX_EVENTS);
        List<EventJson> events = new ArrayList<>();
        for (String alert : alerts.subList(missed, alerts.size())) {
            events.add(Json.read(alert.getBytes(StandardCharsets.UTF_8), EventJson.class));
        }
        String named = events.stream()
                .skip(Math.max(0, events.size() - MAX_NAMED))
                .map(event -> words(
                        names.getOrDefault(event.member().id(), event.member().name()), event))
                .collect(Collectors.joining(", "));
        int others = alerts.size() - Math.min(events.size(), MAX_NAMED);
        String network = now.view().networkName();
        String text = network + ": " + named + (others > 0 ? ", and " + others + " more changes" : "")
                + causes(now).stream().map(cause -> "; " + cause).collect(Collectors.joining());
        return new EventMessage(
                network,
                names.getOrDefault(now.self().toString(), ""),
                // Names come from other machines: they must not inject line breaks or terminal control codes.
                text.replaceAll("\\p{C}", "?"),
                missed,
                events);
    }

    /** What else may be behind the silence of members. An alert goes out before their tunnels have been tried. */
    static List<String> causes(Snapshot now) {
        Stream<String> hidden = new Links(now, true, Map.of(), Set.of(), Map.of(), Map.of())
                .all().stream().flatMap(link -> link.needs().stream()).limit(1).map(needed -> HIDDEN + needed.name());
        return Stream.concat(hidden, Stream.of(ALONE).filter(_ -> isAlone(now))).toList();
    }

    private static boolean isAlone(Snapshot now) {
        List<Member> others = now.view().members().stream()
                .filter(member -> !member.id().equals(now.self()))
                .toList();
        return others.stream().noneMatch(member -> member.status() == MemberStatus.ALIVE)
                && others.stream()
                                .filter(member ->
                                        now.account(member).now().reason().isSilence())
                                .count()
                        > 1;
    }

    static String words(String name, EventJson event) {
        boolean keepsRestarting = event.changes().containsKey(AccountEvents.RESTARTS);
        String change = switch (event.event()) {
            case "member-joined" -> "has joined";
            case "member-left" -> "has left";
            case "member-dead" ->
                switch (event.member().reason()) {
                    case "stopped" -> "was shut down";
                    case "overdue" -> "has not come back from a restart";
                    default -> "is dead";
                };
            case "member-recovered" ->
                "is alive again" + (keepsRestarting ? ", and " + event.changes().get(AccountEvents.RESTARTS) : "");
            case "member-revoked" -> "was revoked";
            default -> "keeps restarting";
        };
        return name + " " + change;
    }

    String json() {
        return Json.text(this) + "\n";
    }
}
