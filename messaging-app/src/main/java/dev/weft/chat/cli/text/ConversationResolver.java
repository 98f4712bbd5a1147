package dev.weft.chat.cli.text;

import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.chat.terminal.model.Member;
import dev.weft.chat.text.Mentions;
import dev.weft.chat.text.SafeText;
import dev.weft.program.command.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Resolves a typed name or id to the member, person or room of a conversation. */
public final class ConversationResolver {
    /** The fields to match, least ambiguous first, since two machines may share a name. */
    private static final List<String> FIELDS = List.of("chatId", "memberId", "label", "name");

    /** The id of the conversation called Everyone. */
    public static final String GROUP = "group";

    private ConversationResolver() {}

    /** The id that requests use for the conversation with a member, in a room, or with everyone. */
    public static String chatId(DaemonClient daemon, String typed) throws DaemonException {
        if (typed.equals(GROUP)) {
            return GROUP;
        }
        if (typed.startsWith("#")) {
            return room(daemon, typed.substring(1));
        }
        Optional<String> talk = withPerson(daemon, typed.replaceFirst("^@", ""));
        if (talk.isPresent()) {
            return talk.get();
        }
        JsonNode members = daemon.get("/v1/members").path("members");
        for (String field : FIELDS) {
            List<JsonNode> found = new ArrayList<>();
            for (JsonNode member : members) {
                boolean isFormer = member.path("chat").asString().equals("replaced") && !field.equals("chatId");
                if (member.has("chatId")
                        && !isFormer
                        && member.path(field).asString().equals(typed)) {
                    found.add(member);
                }
            }
            if (found.size() > 1) {
                throw new CliException(
                        found.size() + " machines are called '" + typed + "': which one? " + join(found));
            }
            if (!found.isEmpty()) {
                return found.get(0).path("chatId").asString();
            }
        }
        if (Mentions.isEverybody(typed.toLowerCase(Locale.ROOT))) {
            return GROUP;
        }
        throw new CliException("nobody with a chat is called '" + typed + "'; 'weft-chat members' lists everyone");
    }

    /** The conversation with a person across all their machines, even if it is still empty. */
    private static Optional<String> withPerson(DaemonClient daemon, String typed) throws DaemonException {
        for (JsonNode room : daemon.get("/v1/rooms").path("rooms")) {
            if (room.path("with").asString().equalsIgnoreCase(typed)) {
                return Optional.of(room.path("id").asString());
            }
        }
        for (JsonNode member : daemon.get("/v1/members").path("members")) {
            String person = member.path("person").asString();
            if (!person.isEmpty()
                    && person.equalsIgnoreCase(typed)
                    && !member.path("yours").asBoolean()) {
                return Optional.of(Mentions.SIGN + person);
            }
        }
        return Optional.empty();
    }

    private static String room(DaemonClient daemon, String typed) throws DaemonException {
        List<JsonNode> found = Rooms.called(daemon, typed);
        if (found.isEmpty()) {
            throw new CliException("no room is called '" + typed + "'; 'weft-chat room' shows them");
        }
        if (found.size() > 1) {
            throw new CliException(found.size() + " rooms are called '" + typed + "': which one? "
                    + found.stream()
                            .map(room -> SafeText.line("#" + room.path("label").asString()))
                            .collect(Collectors.joining(", ")));
        }
        return found.get(0).path("id").asString();
    }

    private static String join(List<JsonNode> members) {
        return members.stream()
                .map(member -> Member.nameOf(member) + " ("
                        + SafeText.line(member.path("chat").asString()) + ")")
                .collect(Collectors.joining(", "));
    }
}
