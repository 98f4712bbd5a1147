package dev.weft.chat.terminal.model;

import dev.weft.chat.text.Mentions;
import dev.weft.chat.text.SafeText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * A machine, person or room that the user can write to, as reported by the daemon. All texts are sanitized for the
 * terminal.
 *
 * @param name an unambiguous name
 * @param ownName its self-chosen name, which may not be unique
 */
public record Member(
        String chatId,
        String name,
        String ownName,
        boolean self,
        Standing standing,
        String words,
        int unread,
        int mentions,
        int queued,
        int givenUp,
        boolean isMuted) {

    /** A summary status, best first. */
    public enum Standing {
        ROOM,
        PERSON,
        SELF,
        THERE,
        DOUBTFUL,
        ABSENT,
        WITHOUT_CHAT,
        GONE
    }

    private static final String TWO_HISTORIES = "; has signed two histories: rolled back, copied, or lying";
    private static final Comparator<Member> BEST_FIRST =
            Comparator.comparing(Member::standing).thenComparing(Member::name);

    /** Parses a member list, sorting reachable members first. */
    public static List<Member> readAll(JsonNode list) {
        List<Member> members = new ArrayList<>();
        list.forEach(json -> members.add(read(json)));
        members.addAll(people(list));
        members.sort(BEST_FIRST);
        return List.copyOf(members);
    }

    /** One recipient for each other person, covering all of that person's machines. */
    private static List<Member> people(JsonNode list) {
        Map<String, List<String>> machines = new TreeMap<>();
        list.forEach(json -> {
            if (json.has("person") && !json.path("yours").asBoolean() && standingOf(json) != Standing.GONE) {
                machines.computeIfAbsent(who(json), person -> new ArrayList<>()).add(nameOf(json));
            }
        });
        List<Member> people = new ArrayList<>();
        machines.forEach((person, names) -> people.add(new Member(
                Mentions.SIGN + person,
                person,
                person,
                false,
                Standing.PERSON,
                "at " + String.join(", ", names),
                0,
                0,
                0,
                0,
                false)));
        return people;
    }

    /** Whether this recipient is a person, regardless of machine. */
    boolean isPerson() {
        return standing == Standing.PERSON || (isRoom() && !name.startsWith("#"));
    }

    /** Whether this room is the conversation with {@code person}, and so represents that person. */
    public boolean isRoomOf(Member person) {
        return isRoom() && person.standing == Standing.PERSON && name.equals(person.name);
    }

    /** The rooms that this machine has not left; a leading {@code #} distinguishes them from machines. */
    public static List<Member> readRooms(JsonNode list) {
        return list.valueStream()
                .filter(json -> !json.path("left").asBoolean())
                .map(Member::readRoom)
                .toList();
    }

    public static Member readRoom(JsonNode json) {
        List<String> members = new ArrayList<>();
        json.path("members").forEach(member -> members.add(member.path("self").asBoolean() ? "you" : where(member)));
        String name = json.has("with") ? SafeText.line(json.path("with").asString()) : "#" + nameOf(json);
        return new Member(
                json.path("id").asString(),
                name,
                "#" + SafeText.line(json.path("name").asString()),
                false,
                Standing.ROOM,
                String.join(", ", members),
                json.path("unread").asInt(),
                json.path("mentions").asInt(),
                0,
                0,
                json.path("muted").asBoolean());
    }

    public boolean isRoom() {
        return standing == Standing.ROOM;
    }

    static Member read(JsonNode json) {
        Standing standing = standingOf(json);
        return new Member(
                json.path("chatId").asString(),
                nameOf(json),
                SafeText.line(json.path("name").asString()),
                json.path("self").asBoolean(),
                standing,
                state(json)
                        + (lastSeen(json).isEmpty() ? "" : ", last seen " + lastSeen(json))
                        + (json.path("forked").asBoolean() ? TWO_HISTORIES : ""),
                json.path("unread").asInt(),
                json.path("mentions").asInt(),
                json.path("queued").asInt(),
                json.path("givenUp").asInt(),
                json.path("muted").asBoolean());
    }

    /** The daemon's unambiguous label for a machine. */
    public static String nameOf(JsonNode json) {
        return SafeText.line(json.path("label").asString());
    }

    /** The name of the machine's user if known, otherwise the machine's name. */
    public static String who(JsonNode json) {
        return SafeText.line(json.path("person").asString(nameOf(json)));
    }

    /** Names both user and machine, for when it matters which of the user's machines is meant. */
    public static String where(JsonNode json) {
        String who = who(json);
        return who.equals(nameOf(json)) ? who : who + " (" + nameOf(json) + ")";
    }

    public boolean hasChat() {
        return !chatId.isEmpty() && standing != Standing.WITHOUT_CHAT;
    }

    private static Standing standingOf(JsonNode json) {
        String chat = json.path("chat").asString();
        if (json.has("planned")) {
            return Standing.ABSENT;
        }
        return switch (json.path("status").asString()) {
            case "left", "revoked" -> Standing.GONE;
            case "dead" -> Standing.ABSENT;
            case "suspect" -> json.path("self").asBoolean() ? Standing.SELF : Standing.DOUBTFUL;
            default -> {
                if (json.path("self").asBoolean()) {
                    yield Standing.SELF;
                }
                yield switch (chat) {
                    case "connected" -> Standing.THERE;
                    case "connecting", "unreachable" -> Standing.DOUBTFUL;
                    case "replaced" -> Standing.GONE;
                    default -> Standing.WITHOUT_CHAT;
                };
            }
        };
    }

    /** A machine's state in a word or two. */
    public static String state(JsonNode json) {
        return switch (standingOf(json)) {
            case ROOM -> "a room";
            case PERSON -> "a person";
            case SELF -> "this machine";
            case THERE -> "online";
            case WITHOUT_CHAT -> "no chat";
            case ABSENT -> SafeText.line(json.path("planned").asString("offline"));
            case GONE -> gone(json);
            case DOUBTFUL -> json.path("chat").asString().equals("connecting") ? "connecting" : "not responding";
        };
    }

    /** When a chat that is not connected was last heard from; empty if it is connected, or that is not known. */
    public static String lastSeen(JsonNode json) {
        return json.has("lastHeardAt") && !json.path("chat").asString().equals("connected")
                ? Times.text(Item.time(json.path("lastHeardAt").asString()))
                : "";
    }

    private static String gone(JsonNode json) {
        return switch (json.path("status").asString()) {
            case "left" -> "left";
            case "revoked" -> "removed";
            default -> "reinstalled";
        };
    }
}
