package dev.weft.chat.terminal;

import dev.weft.chat.terminal.drawing.MemberLines;
import dev.weft.chat.terminal.model.Input;
import dev.weft.chat.terminal.model.Item;
import dev.weft.chat.terminal.model.Member;
import dev.weft.chat.terminal.model.Overlay;
import dev.weft.chat.terminal.model.ScreenState;
import dev.weft.chat.text.Span;
import dev.weft.program.json.Json;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Executes a line of input. */
final class Commands {
    /** After everything that a conversation has. */
    private static final String END = "f".repeat(64);

    private static final int MAX_NUMBER_DIGITS = 7;
    /** A text of this size always fits in the number of messages that may be sent at once. */
    private static final int MAX_MESSAGE_BYTES = 32_000;

    private final ScreenState screenState;
    private final Requests requests;
    private final Lookups lookups;

    Commands(ScreenState screenState, Requests requests, Lookups lookups) {
        this.lookups = lookups;
        this.screenState = screenState;
        this.requests = requests;
    }

    /** If the input is refused, {@code line} is restored to the editor. */
    void run(Input input, String line) {
        switch (input) {
            case Input.Say say -> send(screenState.recipient, say.text(), line);

            case Input.Direct direct -> named(direct.name(), line).ifPresent(to -> send(to, direct.text(), line));

            case Input.Reply answer -> answer(answer, line);

            case Input.Amend amend -> {
                if (amend.text().isEmpty()) {
                    operate(amend.number(), "delete", Json.object(), line);
                } else {
                    operate(amend.number(), "edit", Json.object().put("text", amend.text()), line);
                }
            }
            case Input.React react ->
                operate(react.number(), "react", Json.object().put("emoji", react.emoji()), line);

            case Input.SendFile file -> {
                Member to = screenState.recipient;
                Path path = Path.of(file.path().replaceFirst("^~(?=/)", System.getProperty("user.home")));
                requests.upload(
                        String.valueOf(path.getFileName()),
                        () -> DaemonClient.read(path),
                        link -> send(to, link, line),
                        why -> refused("not sent: " + why, line));
            }
            case Input.GetFiles files ->
                message(files.which(), line)
                        .ifPresent(id ->
                                requests.save(id, words -> screenState.notice = words, why -> refused(why, line)));

            case Input.SetRecipient setRecipient -> setRecipient(setRecipient.name(), line);

            case Input.Invite invite -> invite(invite, line);

            case Input.ChangeRoom change -> {
                ObjectNode body = Json.object().put(change.what(), change.value());
                String path = change.what().equals("name") ? "/name" : "/remove";
                named(change.room(), line).ifPresent(room -> change(room, path, body, line));
            }
            case Input.Leave leave ->
                named(leave.room(), line).ifPresent(room -> change(room, "/leave", Json.object(), line));

            case Input.Search search -> lookups.search(search.words());

            case Input.Explain explain -> message(explain.which(), line).ifPresent(lookups::explain);

            case Input.Mute mute -> mute(mute, line);

            case Input.Quiet quiet -> quiet(quiet.span(), line);

            case Input.ReadAll _ ->
                requests.post(
                        "/v1/read",
                        Json.object().put("upTo", END),
                        json -> screenState.notice = "all messages are marked as read",
                        why -> refused(why, line));

            case Input.Members _ -> screenState.show(MemberLines.leaf(screenState.members));

            case Input.ShowHelp _ -> screenState.show(help());

            case Input.Invalid wrong -> refused(wrong.why(), line);

            // The caller handles these.
            case Input.Quit _, Input.ShowUnread _ -> {}
        }
    }

    private void refused(String why, String line) {
        screenState.notice = why;
        if (screenState.editor.text().isEmpty()) {
            screenState.editor.replace(line);
        }
    }

    /** Replies in the same conversation as the original message. */
    private void answer(Input.Reply answer, String line) {
        Item item = numbered(answer.number(), line).orElse(null);
        if (item == null) {
            return;
        }
        ObjectNode body = Json.object()
                .put("text", answer.text())
                .put("replyTo", item.id())
                .put("literal", true);
        if (item.kind() == Item.Kind.ROOM) {
            body.put("to", item.receiverId());
        } else if (item.kind() == Item.Kind.DIRECT) {
            body.put("to", item.own() ? item.receiverId() : item.authorId());
        }
        post(body, line);
    }

    private void operate(int number, String operation, ObjectNode body, String line) {
        numbered(number, line)
                .ifPresent(item -> requests.post(
                        DaemonClient.messagePath(item.id(), operation), body, json -> {}, why -> refused(why, line)));
    }

    private Optional<Item> numbered(int number, String line) {
        Optional<Item> item = screenState.numbered(number);
        if (item.isEmpty()) {
            refused("no message has the number " + number + "; each message shows its number on the left", line);
        }
        return item;
    }

    /** Uploads a text that is too long for a message as a file; {@code then} receives the link. */
    void asFile(String text, Consumer<String> then, Consumer<String> otherwise) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        requests.upload("text.txt", () -> new ByteArrayInputStream(bytes), then, otherwise);
    }

    private void send(@Nullable Member to, String text, String line) {
        if (text.getBytes(StandardCharsets.UTF_8).length > MAX_MESSAGE_BYTES) {
            asFile(text, link -> send(to, link, line), why -> refused("not sent: " + why, line));
            return;
        }
        ObjectNode body = Json.object().put("text", text);
        if (to != null) {
            body.put("to", to.chatId());
        }
        post(body, line);
    }

    private void post(ObjectNode body, String line) {
        requests.post(
                !body.has("to") ? "/v1/messages" : "/v1/direct",
                body,
                json -> {
                    if (!Item.isAddition(json)) {
                        screenState.sent(Item.read(json));
                    }
                },
                why -> refused("not sent: " + why, line));
    }

    private Optional<Member> named(String name, String line) {
        List<Member> called = screenState.called(name);
        if (called.size() > 1) {
            refused(
                    "which " + name + "? "
                            + called.stream().map(Member::name).collect(Collectors.joining(" or "))
                            + " (see /members)",
                    line);
            return Optional.empty();
        }
        Optional<Member> member = called.stream().filter(Member::hasChat).findFirst();
        if (member.isEmpty()) {
            refused("there is nobody called " + name + "; /members lists everyone", line);
        } else if (member.get().standing() == Member.Standing.GONE) {
            refused(
                    "nothing can be delivered to " + member.get().name() + " any more ("
                            + member.get().words() + ")",
                    line);
            return Optional.empty();
        }
        return member;
    }

    private void setRecipient(String name, String line) {
        if (name.equalsIgnoreCase("everyone")) {
            screenState.recipient = null;
        } else {
            named(name, line).ifPresent(member -> screenState.recipient = member);
        }
    }

    private void invite(Input.Invite invite, String line) {
        ObjectNode body = Json.object();
        invite.members().forEach(body.putArray("members")::add);
        String name = invite.room().replaceFirst("^#", "");
        Optional<Member> room = screenState.called("#" + name).stream().findFirst();
        if (room.isPresent()) {
            change(room.get(), "/members", body, line);
        } else {
            requests.post(
                    "/v1/rooms",
                    body.put("name", name),
                    json -> {
                        screenState.recipient = Member.readRoom(json);
                        screenState.notice = "created " + screenState.recipient.name() + "; you are now writing there";
                    },
                    why -> refused(why, line));
        }
    }

    private void change(Member room, String what, ObjectNode body, String line) {
        requests.post(
                "/v1/rooms/" + room.chatId() + what,
                body,
                json -> {
                    boolean isLeft = json.path("left").asBoolean();
                    screenState.recipient = isLeft && room.equals(screenState.recipient) ? null : screenState.recipient;
                    screenState.notice = switch (what) {
                        case "/members" -> "added to " + room.name();
                        case "/remove" -> "removed from " + room.name() + "; they keep the earlier messages";
                        case "/name" -> "renamed " + room.name();
                        default -> "you have left " + room.name();
                    };
                },
                why -> refused(why, line));
    }

    private void mute(Input.Mute mute, String line) {
        boolean isAll = mute.name().equalsIgnoreCase("everyone");
        Optional<Member> member = isAll ? Optional.empty() : named(mute.name(), line);
        if (isAll || member.isPresent()) {
            String with = member.map(Member::chatId).orElse("group");
            String name = member.map(Member::name).orElse("Everyone");
            requests.post(
                    "/v1/mute",
                    Json.object().put("with", with).put("muted", mute.isMuted()),
                    json -> screenState.notice = mute.isMuted()
                            ? name + " is muted: only mentions notify you. /unmute " + name + " ends it"
                            : name + " is no longer muted",
                    why -> refused(why, line));
        }
    }

    private void quiet(String span, String line) {
        ObjectNode body = DaemonClient.quiet(span).orElse(null);
        if (body == null) {
            refused("/quiet takes on, off or a time " + Span.FORMS, line);
            return;
        }
        requests.post(
                "/v1/quiet",
                body,
                json -> screenState.notice = json.path("quiet").asBoolean()
                        ? "notifications are paused; /quiet off resumes them"
                        : "notifications are on",
                why -> refused(why, line));
    }

    /** Resolves a message's id from its number, from the id itself, or from nothing for the newest. */
    private Optional<String> message(String which, String line) {
        if (which.isEmpty()) {
            Optional<Item> newest = screenState.newestMessage();
            if (newest.isEmpty()) {
                screenState.notice = "there are no messages yet";
            }
            return newest.map(Item::id);
        }
        return which.length() > MAX_NUMBER_DIGITS || !which.chars().allMatch(Character::isDigit)
                ? Optional.of(which)
                : numbered(Integer.parseInt(which), line).map(Item::id);
    }

    private static Overlay help() {
        List<Overlay.Line> lines = new ArrayList<>();
        Input.COMMANDS.forEach(command -> lines.add(new Overlay.Line(command.usage(), command.purpose())));
        lines.add(new Overlay.Line("Tab", "completes commands, names and @mentions"));
        lines.add(new Overlay.Line("Up, Down", "earlier lines"));
        lines.add(new Overlay.Line("PgUp, PgDn, End", "back through the conversation, and to its end"));
        lines.add(new Overlay.Line("Alt-Enter", "a line break in the message"));
        lines.add(new Overlay.Line("Ctrl-C", "clears the line; on an empty line it quits"));
        return new Overlay("The prompt shows who will get your line; /to changes that", lines);
    }
}
