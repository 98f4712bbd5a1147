package dev.weft.agent.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.story.Machine;
import dev.weft.agent.truth.Story;
import dev.weft.agent.world.Printed;
import java.util.List;

/** The commands that change nothing. Whatever has happened, each must answer in its own words. */
final class Questions {
    private static final List<String> ALWAYS_ANSWERED = List.of(
            "members",
            "explain NODE",
            "ledger",
            "ip NODE",
            "whoami",
            "plan",
            "plane",
            "export",
            "hosts",
            "role",
            "tag",
            "rules",
            "rules log",
            "route",
            "exit",
            "guest",
            "name",
            "dns",
            "invite list",
            "config check");

    /** Their exit codes tell what they have found. */
    private static final List<String> CHECKS = List.of("status", "doctor", "ping NODE");

    private Questions() {}

    static void addTo(Walker walker, Story story) {
        walker.add(2, () -> {
            for (String command :
                    List.of(walker.any(ALWAYS_ANSWERED), walker.any(ALWAYS_ANSWERED), walker.any(CHECKS))) {
                String line = command.replace("NODE", story.site.id(walker.any(story.members())));
                Machine machine = story.site.machine(walker.anyActing());
                Printed printed = machine.attempt("", List.of(line.split(" ", -1)));
                assertThat(printed.all()).as("%s$ weft %s", machine, line).doesNotContain("Exception", "\tat ");
                assertThat(printed.succeeded() || CHECKS.contains(command))
                        .as("%s$ weft %s%n%s", machine, line, printed.all())
                        .isTrue();
            }
        });
    }
}
