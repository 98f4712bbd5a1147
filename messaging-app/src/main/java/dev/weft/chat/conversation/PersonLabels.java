package dev.weft.chat.conversation;

import dev.weft.chat.conversation.ChatView.MemberView;
import dev.weft.chat.text.Mentions;
import dev.weft.controlplane.identity.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Labels for people that cannot be confused with another person or with someone else's machine. */
public final class PersonLabels {
    private final Labels machines;
    private final List<MemberView> members;
    private final Map<Person, String> labels = new LinkedHashMap<>();
    private final Map<NodeId, Person> byMachine = new HashMap<>();

    public PersonLabels(List<Person> people, List<MemberView> members) {
        this.machines = new Labels(members);
        this.members = members;
        for (Person person : people) {
            boolean isAlone = people.stream()
                            .noneMatch(other -> !other.equals(person) && RoomNames.isSame(other.name(), person.name()))
                    && members.stream().noneMatch(member -> isRival(member, person));
            String first = person.machines().iterator().next().shortText();
            labels.put(person, isAlone ? person.name() : person.name() + "-" + first);
            person.machines().forEach(machine -> byMachine.put(machine, person));
        }
    }

    private static boolean isRival(MemberView member, Person person) {
        return !member.status().isGone()
                && RoomNames.isSame(member.name(), person.name())
                && (member.chatId() == null || !person.machines().contains(member.chatId()));
    }

    public Labels machines() {
        return machines;
    }

    /** The user of a machine. */
    public Optional<Person> at(NodeId chatId) {
        return Optional.ofNullable(byMachine.get(chatId));
    }

    public String of(Person person) {
        return labels.getOrDefault(person, person.name());
    }

    /** The person with the typed name, if there is one. */
    public Optional<Person> called(String typed) {
        String name = typed.strip().replaceFirst("^" + Mentions.SIGN, "");
        return labels.entrySet().stream()
                .filter(entry -> RoomNames.isSame(entry.getValue(), name))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** The names and ids that count as a mention of a machine: those of its user and of all that user's machines. */
    public Mentions.Callee callee(NodeId chatId) {
        Set<String> names = new TreeSet<>();
        Set<String> shortIds = new TreeSet<>(Set.of(chatId.shortText()));
        Set<NodeId> own = new TreeSet<>(Set.of(chatId));
        at(chatId).ifPresent(person -> {
            own.addAll(person.machines());
            names.add(person.name());
            names.add(of(person));
        });
        own.forEach(machine -> shortIds.add(machine.shortText()));
        for (MemberView member : members) {
            if (member.chatId() != null && own.contains(member.chatId())) {
                names.add(member.name());
                names.add(machines.of(member));
            }
        }
        names.remove("");
        Set<String> lower =
                names.stream().map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
        Set<String> longer = labels.keySet().stream()
                .map(person -> person.name().toLowerCase(Locale.ROOT))
                .filter(name -> Mentions.nameAt(name, start -> lower.contains(start) || Mentions.isEverybody(start))
                        .isPresent())
                .collect(Collectors.toSet());
        return new Mentions.Callee(lower, shortIds, longer);
    }
}
