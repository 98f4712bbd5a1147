package dev.weft.chat.cli.people;

import dev.weft.chat.text.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Formats people and their machines as text. */
final class PeopleText {
    private PeopleText() {}

    static String of(JsonNode people) {
        return lines(
                people, _ -> true, "no machine is linked to a person; use 'weft-chat person link MACHINE --name NAME'");
    }

    static String ofThisMachine(JsonNode people) {
        return lines(people, person -> person.path("you").asBoolean(), "others see this machine by its own name");
    }

    private static String lines(JsonNode people, Predicate<JsonNode> isShown, String ifNone) {
        List<String> lines = new ArrayList<>();
        people.path("people").valueStream().filter(isShown).forEach(person -> lines.add(line(person)));
        if (lines.isEmpty()) {
            lines.add(ifNone);
        }
        lines.addAll(open(people));
        return String.join("\n", lines);
    }

    private static String line(JsonNode person) {
        List<String> machines = new ArrayList<>();
        person.path("machines")
                .forEach(machine -> machines.add(machine.path("label").asString()));
        machines.sort(null);
        return SafeText.line(person.path("label").asString()
                + (person.path("you").asBoolean() ? " (you)" : "") + ": " + String.join(", ", machines));
    }

    /** Links that only one side has confirmed. */
    private static List<String> open(JsonNode people) {
        List<String> lines = new ArrayList<>();
        people.path("awaited").forEach(machine -> {
            String name = machine.path("label").asString();
            lines.add(SafeText.line(name + " has not confirmed the link yet: use 'weft-chat person link' there"));
        });
        people.path("asking").forEach(machine -> {
            String name = machine.path("label").asString();
            lines.add(SafeText.line(name + " asks to be linked with this machine as "
                    + machine.path("calls").asString() + ": if it is yours, 'weft-chat person link " + name
                    + "' confirms it"));
        });
        return lines;
    }
}
