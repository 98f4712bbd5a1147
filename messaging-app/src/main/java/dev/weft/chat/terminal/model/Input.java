package dev.weft.chat.terminal.model;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A parsed line of input. */
public sealed interface Input {
    /** The commands, with what they do. */
    List<Help> COMMANDS = List.of(
            new Help("/dm NAME TEXT", "send NAME a direct message"),
            new Help("/to NAME", "write to NAME from now on; /to everyone goes back"),
            new Help(
                    "/room NAME: MEMBERS",
                    "create a room for these members, or add them to it; /to #NAME writes there"),
            new Help("/remove #NAME: MEMBER", "remove a member from a room"),
            new Help("/rename #NAME: NEW NAME", "rename a room"),
            new Help("/leave #NAME", "leave a room"),
            new Help("/reply N TEXT", "reply to message N in its conversation; N is the number beside it"),
            new Help("/edit N TEXT", "edit your message N"),
            new Help("/delete N", "delete your message N"),
            new Help("/react N EMOJI", "add or withdraw a reaction to message N"),
            new Help("/file PATH", "send a file"),
            new Help("/get N", "save the files of message N, or of the newest, in the current directory"),
            new Help("/unread", "go to the first unread mention above the screen, or else the first unread message"),
            new Help("/read", "mark all messages as read"),
            new Help("/search WORDS", "search the messages"),
            new Help("/explain N", "show the details of message N, or of the newest; N may also be an id"),
            new Help(
                    "/mute NAME",
                    "notify only for mentions in this conversation; NAME may be everyone; /unmute ends it"),
            new Help("/quiet 2h", "pause notifications; /quiet off resumes them"),
            new Help("/members", "show who is online"),
            new Help("/help", "show this help"),
            new Help("/quit", "quit; the daemon keeps running"));

    /** A command and what it does. */
    record Help(String usage, String purpose) {
        public String word() {
            return usage.split(" ", 2)[0];
        }
    }

    /** A message to the current recipient. */
    record Say(String text) implements Input {}

    record Direct(String name, String text) implements Input {}

    /** Creates a room, or adds members to it. */
    record Invite(String room, List<String> members) implements Input {}

    /** @param what the request field: {@code member} to remove a member, or {@code name} to rename the room */
    record ChangeRoom(String room, String what, String value) implements Input {}

    record Leave(String room) implements Input {}

    /** @param number as shown beside the original */
    record Reply(int number, String text) implements Input {}

    /** @param text empty to delete the message */
    record Amend(int number, String text) implements Input {}

    record React(int number, String emoji) implements Input {}

    record SendFile(String path) implements Input {}

    record GetFiles(String which) implements Input {}

    record SetRecipient(String name) implements Input {}

    record Search(String words) implements Input {}

    record Explain(String which) implements Input {}

    record Mute(String name, boolean isMuted) implements Input {}

    /** @param span a duration, {@code on} for no time limit, or {@code off} to end quiet mode */
    record Quiet(String span) implements Input {}

    record ShowUnread() implements Input {}

    record ReadAll() implements Input {}

    record Members() implements Input {}

    record ShowHelp() implements Input {}

    record Quit() implements Input {}

    /** Invalid input, with the reason. */
    record Invalid(String why) implements Input {}

    /** Parses a line. Two leading slashes give a message that starts with one slash. */
    static Input read(String typed) {
        // Recognize commands after leading spaces too; otherwise a direct message could go to everyone.
        String line = typed.stripLeading();
        if (!line.startsWith("/")) {
            return new Say(typed);
        }
        if (line.startsWith("//")) {
            return new Say(line.substring(1));
        }
        String[] parts = line.split("\\s+", 2);
        String rest = parts.length > 1 ? parts[1].strip() : "";
        return switch (parts[0].toLowerCase(Locale.ROOT)) {
            case "/dm", "/msg" -> direct(rest);
            case "/room" -> room(rest);
            case "/remove" ->
                changeRoom(rest, "member", "/remove needs a room, a colon and a member: /remove #ops: beta");
            case "/rename" -> changeRoom(rest, "name", "/rename needs a room, a colon and a name: /rename #ops: yard");
            case "/leave" ->
                rest.isEmpty() ? new Invalid("/leave needs the name of a room: /leave #ops") : new Leave(rest);
            case "/reply" -> answer(rest);
            case "/edit" ->
                answer(rest) instanceof Reply edit
                        ? new Amend(edit.number(), edit.text())
                        : new Invalid("/edit needs a number and a text: /edit 1 lunch at noon?");
            case "/react" ->
                answer(rest) instanceof Reply react
                        ? new React(react.number(), react.text())
                        : new Invalid("/react needs a number and an emoji: /react 1 👍");
            case "/delete" ->
                rest.matches("[1-9][0-9]{0,8}")
                        ? new Amend(Integer.parseInt(rest), "")
                        : new Invalid("/delete needs a number: /delete 1");
            case "/file" -> rest.isEmpty() ? new Invalid("/file needs a path: /file notes.txt") : new SendFile(rest);
            case "/get" -> new GetFiles(rest);
            case "/to" -> rest.isEmpty() ? new SetRecipient("everyone") : new SetRecipient(rest);
            case "/search" ->
                rest.isEmpty() ? new Invalid("/search needs words: /search spare switch") : new Search(rest);
            case "/explain" -> new Explain(rest);
            case "/mute", "/unmute" -> new Mute(rest.isEmpty() ? "everyone" : rest, parts[0].equalsIgnoreCase("/mute"));
            case "/quiet" -> new Quiet(rest.isEmpty() ? "on" : rest);
            case "/unread" -> new ShowUnread();
            case "/read" -> new ReadAll();
            case "/members" -> new Members();
            case "/help" -> new ShowHelp();
            case "/quit", "/exit" -> new Quit();
            default ->
                new Invalid("there is no command " + parts[0] + ": /help shows them, // begins a message with /");
        };
    }

    private static Input answer(String rest) {
        String[] parts = rest.split("\\s+", 2);
        return parts.length < 2 || !parts[0].matches("[1-9][0-9]{0,8}")
                ? new Invalid("/reply needs a number and a text: /reply 1 yes, at noon")
                : new Reply(Integer.parseInt(parts[0]), parts[1]);
    }

    /** Splits at the last colon, so that a room name may contain colons. */
    private static Input room(String rest) {
        int colon = rest.lastIndexOf(':');
        List<String> members = colon < 1
                ? List.of()
                : Stream.of(rest.substring(colon + 1).split("[\\s,]+"))
                        .map(name -> name.replaceFirst("^@", ""))
                        .filter(name -> !name.isEmpty())
                        .toList();
        return members.isEmpty()
                ? new Invalid("/room needs a name, a colon and members: /room ops: beta gamma")
                : new Invite(rest.substring(0, colon).strip(), members);
    }

    private static Input changeRoom(String rest, String what, String usage) {
        int colon = rest.lastIndexOf(':');
        return colon < 1 || colon == rest.length() - 1
                ? new Invalid(usage)
                : new ChangeRoom(
                        rest.substring(0, colon).strip(),
                        what,
                        rest.substring(colon + 1).strip());
    }

    private static Input direct(String rest) {
        String[] parts = rest.split("\\s+", 2);
        return parts.length < 2
                ? new Invalid("/dm needs a name and a text: /dm beta the key is under the mat")
                : new Direct(parts[0], parts[1]);
    }
}
