package dev.weft.chat.web;

import dev.weft.chat.conversation.ChatView;
import dev.weft.chat.conversation.ChatView.MemberView;
import dev.weft.chat.conversation.Labels;
import dev.weft.chat.conversation.Person;
import dev.weft.chat.conversation.PersonLabels;
import dev.weft.chat.text.Content;
import dev.weft.chat.text.Mentions;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.http.Problem;
import dev.weft.program.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Maps machines and people to display names, and resolves typed names. */
final class Names {
    private final ChatView view;
    private final Labels labels;
    private final PersonLabels people;
    private final Mentions.Callee self;
    private final List<MemberView> others;
    private final Map<NodeId, MemberView> byChatId = new HashMap<>();

    Names(ChatView view) {
        this.view = view;
        this.people = new PersonLabels(view.people(), view.members());
        this.labels = people.machines();
        this.self = people.callee(view.self());
        this.others = view.members().stream()
                .filter(member -> member.chatId() != null && !member.isSelf())
                .filter(Names::isExpected)
                .toList();
        for (MemberView member : view.members()) {
            if (member.chatId() != null) {
                byChatId.put(member.chatId(), member);
            }
        }
    }

    /** Returns this instance, or a new one if members or people have changed. */
    Names updatedTo(ChatView now) {
        return now.members().equals(view.members()) && now.people().equals(view.people()) ? this : new Names(now);
    }

    /** An unambiguous label for the chat. */
    String of(NodeId chatId) {
        return labels.ofChat(chatId);
    }

    String of(MemberView member) {
        return labels.of(member);
    }

    /** @param name the member's name at the time */
    String ofMember(NodeId member, String name) {
        return labels.ofMember(member, name);
    }

    /** The name to show for an author: the person if known, otherwise the machine. */
    String who(NodeId chatId) {
        return people.at(chatId).map(people::of).orElseGet(() -> of(chatId));
    }

    /** Names both user and machine, for when it matters which of the user's machines is meant. */
    String where(NodeId chatId) {
        String person = who(chatId);
        String machine = of(chatId);
        return person.equals(machine) ? machine : person + " (" + machine + ")";
    }

    /** The person with this name, excluding the local user. */
    Optional<Person> otherPerson(String typed) {
        return people.called(typed).filter(person -> !person.machines().contains(view.self()));
    }

    Optional<MemberView> member(NodeId chatId) {
        return Optional.ofNullable(byChatId.get(chatId));
    }

    PersonLabels people() {
        return people;
    }

    /** Whether a mention of this lower-case name refers to anyone. */
    boolean isSomebody(String name) {
        return Mentions.isEverybody(name)
                || people.called(name).isPresent()
                || view.people().stream().anyMatch(person -> name.equalsIgnoreCase(person.name()))
                || view.members().stream().anyMatch(member -> isCalled(member, name));
    }

    /** Whether a text mentions or replies to this machine's user. */
    boolean isYou(Content content) {
        return self.isCalled(content);
    }

    private boolean isCalled(MemberView member, String name) {
        return name.equalsIgnoreCase(member.name()) || name.equalsIgnoreCase(of(member));
    }

    /**
     * A machine as JSON. {@code name} is chosen by its owner, {@code label} extends the name if it is ambiguous,
     * {@code person} is its user, and {@code yours} marks the local user's machines.
     */
    ObjectNode json(NodeId chatId) {
        MemberView member = byChatId.get(chatId);
        String name = member == null || member.name().isEmpty() ? chatId.shortText() : member.name();
        ObjectNode json =
                Json.object().put("chatId", chatId.toString()).put("name", name).put("label", of(chatId));
        person(chatId, json);
        return json;
    }

    /** The same with {@code self}, for the authors, receivers and members in a conversation. */
    ObjectNode party(NodeId chatId) {
        return json(chatId).put("self", chatId.equals(view.self()));
    }

    /** Adds the machine's user, if known. */
    void person(NodeId chatId, ObjectNode json) {
        people.at(chatId).ifPresent(person -> {
            json.put("person", people.of(person));
            if (person.machines().contains(view.self())) {
                json.put("yours", true);
            }
        });
    }

    /** The other recipients of messages, including absent members but not those permanently gone. */
    List<MemberView> others() {
        return others;
    }

    private static boolean isExpected(MemberView member) {
        return !member.isReplaced() && !member.status().isGone();
    }

    /**
     * Resolves a chat id, member id, label or unique name. The result may be permanently unreachable; the core reports
     * why.
     *
     * @throws Problem if there is no match, or more than one
     */
    NodeId receiver(String text) {
        List<MemberView> named = Stream.<Predicate<MemberView>>of(
                        member -> text.equals(String.valueOf(member.chatId())),
                        member -> text.equals(member.member().toString()) && !member.isReplaced(),
                        member -> text.equals(of(member)),
                        member -> text.equals(member.name()))
                .map(isMeant -> view.members().stream().filter(isMeant).toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElseThrow(() -> new Problem(404, nobody(text)));
        List<MemberView> others =
                named.stream().filter(member -> !member.isSelf()).toList();
        if (others.isEmpty()) {
            throw new Problem(404, "'" + text + "' is this machine");
        }
        List<MemberView> expected = others.stream().filter(Names::isExpected).toList();
        if (expected.size() > 1) {
            throw new Problem(409, question(text, expected));
        }
        MemberView found = expected.isEmpty() ? others.get(0) : expected.get(0);
        NodeId chatId = found.chatId();
        if (chatId == null) {
            throw new Problem(found.status().isGone() ? 409 : 404, withoutChat(found, text));
        }
        return chatId;
    }

    private static String withoutChat(MemberView member, String text) {
        return member.status().isGone()
                ? "'" + text + "' is no longer in this network"
                : "'" + text + "' has no chat: nobody has started weft-chat there yet";
    }

    private String nobody(String text) {
        String known = others().stream()
                .map(member -> member.chatId() == null ? of(member) : where(member.chatId()))
                .sorted()
                .reduce((a, b) -> a + ", " + b)
                .orElse("nobody");
        return "nobody is called '" + text + "'; there are: " + known;
    }

    private String question(String text, List<MemberView> members) {
        return members.size() + " machines are called '" + text + "': which one? "
                + members.stream()
                        .map(member -> of(member) + " (" + standing(member) + ")")
                        .collect(Collectors.joining(", "));
    }

    private static String standing(MemberView member) {
        if (member.isConnected()) {
            return "online";
        }
        return member.chatId() == null ? "no chat" : member.status().isPresent() ? "not connected" : "offline";
    }
}
