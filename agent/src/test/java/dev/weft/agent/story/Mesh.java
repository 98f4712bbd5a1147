package dev.weft.agent.story;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.json.FindingJson;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.testing.OpenRules;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.agent.world.Kind;
import dev.weft.controlplane.identity.PublicKey32;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What many stories do with the members on a {@link Stage}, and ask of them. */
final class Mesh {
    /** For what the manual gives no time. */
    static final Duration SOON = ofSeconds(30);

    private Mesh() {}

    /** Public members with these names, of which the first is the owner. */
    static List<Machine> of(Stage stage, String... names) {
        List<Machine> all =
                Stream.of(names).map(name -> stage.machine(name, Kind.PUBLIC)).toList();
        stage.found(all.get(0));
        all.stream().skip(1).forEach(machine -> stage.join(machine, all.get(0)));
        settle(stage, all);
        return all;
    }

    static StatusJson status(Machine machine) {
        return machine.ask(agent -> agent.get("/v1/status", StatusJson.class));
    }

    static List<String> findings(Machine machine) {
        return status(machine).findings().stream().map(FindingJson::code).toList();
    }

    static List<MemberJson> members(Machine observer) {
        return observer.ask(agent -> agent.get("/v1/members", MembersJson.class))
                .members();
    }

    static Optional<MemberJson> member(Machine observer, Machine subject) {
        return members(observer).stream()
                .filter(member -> member.name().equals(subject.toString()))
                .findFirst();
    }

    static Optional<TunnelJson> tunnel(Machine from, Machine to) {
        return member(from, to).map(MemberJson::tunnel);
    }

    static boolean allSee(List<Machine> observers, Machine subject, String status) {
        return observers.stream()
                .allMatch(observer -> member(observer, subject)
                        .filter(member -> member.status().equals(status))
                        .isPresent());
    }

    /** Waits until each of them shows just as many members alive, and all have one ledger. */
    static void settle(Stage stage, List<Machine> all) {
        stage.await(all + " settle", ofMinutes(1), () -> {
            List<StatusJson> each = all.stream().map(Mesh::status).toList();
            return each.stream()
                    .allMatch(status -> status.members().getOrDefault("alive", 0L) == all.size()
                            && status.ledger()
                                    .digest()
                                    .equals(each.get(0).ledger().digest()));
        });
    }

    static void awaitPing(Stage stage, Machine from, Machine to, Duration limit) {
        assertThat(stage.within(limit, () -> from.pings(to)))
                .as(() -> from + " pings " + to + "\n" + from.weft("members") + says(from, "status"))
                .isTrue();
    }

    static void awaitAllPings(Stage stage, List<Machine> all, Duration limit) {
        all.forEach(
                from -> all.stream().filter(to -> !to.equals(from)).forEach(to -> awaitPing(stage, from, to, limit)));
    }

    /** All that a command prints, whether or not it succeeds, with single blanks between the words. */
    static String says(Machine machine, String... arguments) {
        return machine.attempt("", List.of(arguments)).all().replaceAll("\\s+", " ");
    }

    static void awaitStatus(Stage stage, Machine machine, Duration limit, String text) {
        stage.within(limit, () -> says(machine, "status").contains(text));
        assertThat(says(machine, "status")).contains(text);
    }

    static void applyRules(Machine owner, String... lines) {
        owner.weft("rules", "apply", owner.store("office.rules", OpenRules.of(lines)));
    }

    /** Its interface in the world's kernel; empty if there is none. */
    static Optional<WireGuardState> wireguard(Machine machine) {
        return WorldStage.node(machine).kernel().readWireGuard("wg0");
    }

    static Map<PublicKey32, PeerState> peers(Machine machine) {
        return wireguard(machine).orElseThrow().peers();
    }

    static PublicKey32 key(Machine machine) {
        return WorldStage.node(machine).key().orElseThrow();
    }
}
