package dev.weft.agent.access;

import static dev.weft.agent.access.Machines.ROUTER;
import static dev.weft.agent.access.Machines.SERVER;

import dev.weft.agent.access.Cast.Device;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes steps in an office's network, and after each holds what the devices can do against what the owners were told. A
 * step that makes no sense at its time does nothing, so any part of a walk is a walk.
 *
 * <pre>
 *   anna: …              one of the {@link Commands}
 *   join m1 as bob       with the token that was made for m1
 *   rename bob photos
 *   backup carl, restore carl, steal carl
 *   cut anna,bob carl    these groups, from each other and the rest
 *   heal
 *   wait                 until all trials are over
 * </pre>
 */
public final class Walk {
    static final String NEVER = "expect tag:contractor never reaches server";
    static final String ALWAYS = "expect router reaches server port " + PacketCases.WEB;

    final Network network;
    final Cast cast = new Cast();
    final Hearsay hearsay;
    final List<Decision> decisions = new ArrayList<>();
    private final Commands commands = new Commands(this);
    private final List<String> steps = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();

    /** What the founding gave, and the ports that newcomers found open. It knows of no loss, and so undoes none. */
    private final Decision beginning = new Decision(0, "the beginning", "", Set.of());

    private Map<Access, String> probed = Map.of();
    private long probes;

    /** @param subject what should not be so */
    public record Fault(int step, String subject, String text) {
        @Override
        public String toString() {
            return "after step " + step + ", " + text;
        }
    }

    /** Founds the network. */
    public Walk(Network network) {
        this.network = network;
        this.hearsay = new Hearsay(network);
        found();
        List<String> owners = List.of("anna", "carl", "dora");
        for (String label : List.of("anna", "carl", "dora", SERVER, ROUTER, "bob", "eve", "tom")) {
            Device device = cast.add(label, label);
            device.id = network.id(label);
            device.name = label;
        }
        commands.connected(cast.add("phone", "phone"), "phone");
        commands.commit("anna");
        for (String owner : owners) {
            network.backUp(owner);
            hearsay.backUp(owner);
        }
        hearsay.spread(machines());
        probed = Probes.of(network, cast);
        beginning.gains.addAll(probed.keySet());
        // It does not vouch for itself, and reaches nothing so far.
        beginning.gains.addAll(List.of(Access.key(SERVER), Access.place(SERVER), Access.name(SERVER)));
        cast.all().forEach(device -> device.hasArrived = true);
    }

    private void found() {
        network.found("anna");
        Stream.of("carl", "dora").forEach(owner -> network.add(owner, "anna", "--owner"));
        Stream.of(SERVER, ROUTER, "bob", "eve").forEach(member -> network.add(member, "anna", ""));
        String rules = network.file(
                "tag family = bob",
                "tag staff = carl",
                "tag contractor = eve",
                "allow anna to server",
                "allow router to server port " + PacketCases.WEB,
                "allow tag:family to server port " + PacketCases.WEB,
                "allow tag:staff to router",
                "allow all to " + Machines.LAN,
                "deny tag:contractor to server",
                NEVER,
                ALWAYS);
        network.run("anna", "rules apply --yes " + rules);
        network.add("tom", "dora", "--tag staff");
        network.connect("phone", "anna", "guest add phone --via server --tag family");
        network.run("anna", "name add " + Access.ALIAS + " --to server");
        network.run("anna", "dns add " + Access.DOMAIN + " router");
    }

    public List<String> steps() {
        return List.copyOf(steps);
    }

    /** Each once, in the order in which they appeared. */
    public List<Fault> faults() {
        return List.copyOf(faults);
    }

    /** How many commands succeeded, and how many accesses were found and judged. */
    public String summary() {
        return steps.size() + " steps, " + decisions.size() + " commands that succeeded, "
                + decisions.stream().mapToInt(each -> each.losses.size()).sum() + " reported losses, " + probes
                + " accesses judged";
    }

    boolean has(Access access) {
        return probed.containsKey(access);
    }

    List<String> rulesInForce() {
        return network.get(SERVER, "/v1/rules").findValuesAsText("text").stream()
                .flatMap(String::lines)
                .toList();
    }

    List<String> machines() {
        return cast.all()
                .filter(device -> !device.isGuest() && !device.id.isEmpty())
                .map(device -> device.label)
                .toList();
    }

    SixthLaw lawAt(String machine, Instant from) {
        Set<Decision> heard = new HashSet<>(hearsay.of(machine));
        heard.add(beginning);
        decisions.stream().filter(decision -> decision.isInvite).forEach(invite -> heard.add(tokenOf(invite, heard)));
        return new SixthLaw(heard, from, network.machines().now());
    }

    /** A token gives what its invite showed, also where nobody has heard of the rest of that command. */
    private static Decision tokenOf(Decision invite, Set<Decision> heard) {
        if (heard.contains(invite)) {
            return invite;
        }
        Decision token = new Decision(invite.number, invite.step, invite.signer, invite.knew);
        token.needs = invite.needs;
        token.gains.addAll(invite.gains);
        return token;
    }

    public void take(String step) {
        steps.add(step);
        List<String> words = List.of(step.split(" ", -1));
        String first = words.get(0);
        if (first.endsWith(":")) {
            commands.run(steps.size(), step);
        } else if (List.of("cut", "heal", "wait").contains(first)) {
            changeNetwork(first, words.subList(1, words.size()));
        } else if (cast.has(words.get(1))) {
            changeMachine(first, cast.get(words.get(1)), words.get(words.size() - 1));
        }
        hearsay.spread(machines());
        judge();
    }

    private void changeNetwork(String verb, List<String> groups) {
        if (verb.equals("wait")) {
            Duration left = Duration.between(network.machines().now(), endOfTrials());
            network.pass(left.isNegative() ? Duration.ZERO : left);
        } else {
            hearsay.partition(
                    groups.stream().map(group -> Set.of(group.split(",", -1))).toList());
            network.partition(hearsay.groups());
        }
    }

    private Instant endOfTrials() {
        return decisions.stream()
                .flatMap(decision -> Stream.ofNullable(decision.latestEnd))
                .max(Instant::compareTo)
                .orElse(Instant.EPOCH);
    }

    private void changeMachine(String verb, Device device, String name) {
        String label = device.label;
        boolean runs = network.machines().runs(label);
        if (verb.equals("join") && device.id.isEmpty() && network.join(label, name, device.token)) {
            device.id = network.id(label);
            device.isNamesake = device.place.equals(label) && cast.all().anyMatch(other -> other.name.equals(name));
            device.name = name;
        } else if (verb.equals("rename") && runs) {
            network.start(label, name);
            device.name = name;
        } else if (verb.equals("backup") && runs) {
            network.backUp(label);
            hearsay.backUp(label);
        } else if (verb.equals("restore") && hearsay.hasBackup(label)) {
            network.restore(label);
            hearsay.restore(label);
        } else if (verb.equals("steal") && device.stolenSince == null) {
            device.stolenSince = network.moment();
        }
    }

    private void judge() {
        Instant from = network.machines().now();
        probed = Probes.of(network, cast);
        probes += probed.size();
        welcomeNewcomers(from);
        SixthLaw law = lawAt(SERVER, from);
        probed.forEach((access, how) -> law.objection(access)
                .ifPresent(objection -> fault(access.toString(), access + how + ", but " + objection)));
        boolean reachesServer = cast.all()
                .anyMatch(device -> has(Access.tag(device.place, "contractor"))
                        && Machines.PORTS.stream().anyMatch(port -> has(Access.port(device.place, SERVER, port))));
        // A trial that lapses between two probes would mix two states.
        if (decisions.stream().noneMatch(trial -> isLapsing(trial, from))) {
            requireNamed(NEVER, reachesServer);
            requireNamed(ALWAYS, !has(Access.port(ROUTER, SERVER, PacketCases.WEB)));
        }
    }

    private boolean isLapsing(Decision trial, Instant from) {
        return trial.earliestEnd != null
                && trial.latestEnd != null
                && from.isBefore(trial.latestEnd)
                && network.machines().now().isAfter(trial.earliestEnd);
    }

    /** An invite shows its tags and no ports, so a newcomer may have those that it finds open. */
    private void welcomeNewcomers(Instant now) {
        boolean isCalm = hearsay.groups().isEmpty()
                && !now.isBefore(endOfTrials())
                && cast.all().noneMatch(device -> device.stolenSince != null && has(Access.key(device.label)));
        for (Device device : cast.all().filter(each -> !each.hasArrived).toList()) {
            probed.keySet().stream()
                    .filter(access -> access.isPort() && access.who().equals(device.place))
                    .forEach(beginning.gains::add);
            device.hasArrived = isCalm && has(Access.key(device.label));
        }
    }

    private void requireNamed(String expectation, boolean isBroken) {
        if (isBroken
                && rulesInForce().contains(expectation)
                && hearsay.of(SERVER).stream().noneMatch(decision -> decision.overrides)
                && !network.findings(SERVER).contains("expectation-broken")) {
            fault(expectation, "'" + expectation + "' is broken, nobody overrode it, and no finding names it");
        }
    }

    private void fault(String subject, String text) {
        if (faults.stream().noneMatch(fault -> fault.subject().equals(subject))) {
            faults.add(new Fault(steps.size(), subject, text));
        }
    }

    /** The steps up to the first fault, for people. */
    public String story() {
        int end = faults.isEmpty() ? steps.size() : faults.get(0).step();
        return Stream.iterate(1, number -> number + 1)
                .limit(end)
                .map(number -> "%3d  %s".formatted(number, steps.get(number - 1)))
                .collect(Collectors.joining("\n"));
    }
}
