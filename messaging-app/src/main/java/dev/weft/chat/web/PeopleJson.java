package dev.weft.chat.web;

import dev.weft.chat.ChatAccess;
import dev.weft.chat.DaemonState;
import dev.weft.chat.conversation.ChatView;
import dev.weft.chat.conversation.ChatView.MemberView;
import dev.weft.chat.conversation.Preferences;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.people.People;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Members and the state of the chat, as JSON. */
final class PeopleJson {
    /** Among members with the same name, the present one comes first. */
    private static final Comparator<MemberView> BY_NAME = Comparator.comparing(MemberView::name)
            .thenComparing(MemberView::isReplaced)
            .thenComparing(member -> !member.status().isPresent());

    private PeopleJson() {}

    static ObjectNode members(ChatAccess chat) {
        UnreadJson unread = new UnreadJson(chat);
        Preferences preferences = chat.core().preferences();
        Names names = new Names(chat.view());
        ObjectNode answer = Json.object();
        ArrayNode members = answer.putArray("members");
        for (MemberView member : chat.view().members().stream().sorted(BY_NAME).toList()) {
            ObjectNode json = members.addObject();
            if (member.chatId() != null) {
                json.put("chatId", member.chatId().toString());
                names.person(member.chatId(), json);
                links(chat.core().people(), member.chatId(), json);
            }
            json.put("memberId", member.member().toString())
                    .put("name", member.name())
                    .put("label", names.of(member))
                    .put("self", member.isSelf())
                    .put("status", member.status().word())
                    .put("reason", member.reason());
            Instant since = chat.surroundings().since().get(member.member());
            if (since != null) {
                json.put("since", since.toString());
            }
            String planned = chat.surroundings().planned().getOrDefault(member.member(), "");
            if (!planned.isEmpty()) {
                json.put("planned", planned);
            }
            json.put("chat", chatState(member));
            if (member.chatId() == null) {
                json.put("unread", 0);
            } else {
                unread.add(json, Scope.with(member.chatId()));
            }
            json.put("queued", member.queued());
            if (member.chatId() != null && preferences.isMuted(Scope.with(member.chatId()))) {
                json.put("muted", true);
            }
            long givenUp = member.chatId() == null ? 0L : unread.givenUp().getOrDefault(member.chatId(), 0L);
            if (givenUp > 0) {
                json.put("givenUp", givenUp);
            }
            if (member.isForked()) {
                json.put("forked", true);
            }
            if (member.lastHeardAtMillis() > 0) {
                json.put("lastHeardAt", Json.time(member.lastHeardAtMillis()));
            }
        }
        return answer;
    }

    /** Adds a pending link, which only one of the two machines has claimed. */
    private static void links(People people, NodeId machine, ObjectNode json) {
        String name = people.asking().get(machine);
        if (name != null) {
            json.put("linked", "asking").put("calls", name);
        } else if (people.awaited().contains(machine)) {
            json.put("linked", "awaited");
        }
    }

    private static String chatState(MemberView member) {
        if (member.chatId() == null) {
            return "none";
        }
        if (member.isReplaced()) {
            return "replaced";
        }
        if (member.isConnected() || member.isSelf()) {
            return "connected";
        }
        return member.status().isPresent() ? "connecting" : "unreachable";
    }

    static List<NodeId> unconnected(ChatAccess chat) {
        return new Names(chat.view())
                .others().stream()
                        .filter(other -> !other.isConnected())
                        .map(MemberView::member)
                        .toList();
    }

    static ObjectNode status(ChatAccess chat, String version, Set<NodeId> blocked) {
        DaemonState daemon = chat.surroundings();
        ChatView view = chat.view();
        Names names = new Names(view);
        List<MemberView> others = names.others();
        List<MemberView> unreachable =
                others.stream().filter(other -> !other.isConnected()).toList();
        ObjectNode json = Json.object();
        ObjectNode self = json.putObject("self");
        self.put("chatId", view.self().toString());
        if (daemon.member() != null) {
            self.put("memberId", daemon.member().toString());
        }
        self.put("name", daemon.name()).put("label", names.of(view.self())).put("startNumber", view.startNumber());
        if (!view.outBecause().isEmpty()) {
            self.put("out", view.outBecause());
        }
        json.putObject("keeps")
                .put("messages", chat.core().config().keptPerAuthor())
                .put(
                        "days",
                        Duration.ofMillis(chat.core().config().keptMillis()).toDays());
        json.putObject("network").put("id", daemon.network().toString()).put("name", daemon.networkName());
        json.putObject("agent")
                .put("reachable", daemon.isReadOnly() ? daemon.agentProblem().isEmpty() : view.isAgentReachable())
                .put("problem", daemon.agentProblem());
        json.put("version", version).put("ready", view.isReady() && !daemon.isReadOnly());
        json.put("failure", daemon.failure());
        json.put("problem", daemon.listenProblem());
        json.putObject("members").put("total", others.size()).put("reachable", others.size() - unreachable.size());
        ArrayNode missing = json.putArray("unreachable");
        unreachable.forEach(other -> missing.add(names.of(other)));
        UnreadJson unread = new UnreadJson(chat);
        String warning = warning(chat, names, unread.givenUp());
        json.put("warning", warning)
                .put(
                        "banner",
                        view.outBecause().isEmpty() && !daemon.isReadOnly()
                                ? (warning + " " + absences(names, unreachable, blocked)).strip()
                                : warning);
        json.put("queued", view.queued()).put("unknown", view.unknown());
        unread.add(json, Scope.ALL);
        unread.add(json.putObject("group"), Scope.GROUP);
        json.put("unreadGroup", unread.count(Scope.GROUP))
                .put("gaps", view.gaps().size());
        json.set("preferences", PreferencesRoutes.json(chat));
        ObjectNode counters = json.putObject("counters");
        daemon.counters().forEach(counters::put);
        return json;
    }

    /** The problems that need the user's attention. Machines that are offline are normal, and not among them. */
    private static String warning(ChatAccess chat, Names names, Map<NodeId, Long> givenUp) {
        if (!chat.surroundings().failure().isEmpty()) {
            return chat.surroundings().failure();
        }
        StringBuilder text = new StringBuilder();
        givenUp.forEach((to, count) -> text.append(count == 1 ? "A message" : count + " messages")
                .append(" to ")
                .append(names.of(to))
                .append(" could not be delivered. "));
        if (!chat.view().outBecause().isEmpty()) {
            return text.append(capital(chat.view().outBecause()))
                    .append(". You can still read its messages, but not send any.")
                    .toString();
        }
        if (!chat.view().isAgentReachable()) {
            text.append("The Weft agent on this machine is not responding, so the member list may be out of date. ");
        }
        if (!chat.surroundings().listenProblem().isEmpty()) {
            text.append("Others cannot connect to this chat: ")
                    .append(chat.surroundings().listenProblem())
                    .append(". ");
        }
        return text.toString().strip();
    }

    private static String absences(Names names, List<MemberView> unreachable, Set<NodeId> blocked) {
        String shutOut = unreachable.stream()
                .filter(other -> blocked.contains(other.member()))
                .map(names::of)
                .sorted()
                .collect(Collectors.joining(", "));
        return (shutOut.isEmpty()
                        ? ""
                        : "The access rules block the connection to " + shutOut + "; 'weft rules' shows them. ")
                + offline(
                        names,
                        unreachable.stream()
                                .filter(other -> !blocked.contains(other.member()))
                                .toList());
    }

    private static String offline(Names names, List<MemberView> unreachable) {
        if (unreachable.isEmpty()) {
            return "";
        }
        return unreachable.stream().map(names::of).sorted().collect(Collectors.joining(", "))
                + (unreachable.size() == 1
                        ? " is offline. Messages wait until it is back."
                        : " are offline. Messages wait until they are back.");
    }

    private static String capital(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }
}
