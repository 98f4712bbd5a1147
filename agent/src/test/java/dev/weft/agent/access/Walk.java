package dev.weft.agent.access;

import static dev.weft.agent.access.Machines.ROUTER;
import static dev.weft.agent.access.Machines.SERVER;

import dev.weft.agent.access.Cast.Device;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes steps in a network, and after each holds what the devices can and cannot do against what the owners were told.
 * A step that makes no sense at its time does nothing, so any part of a walk is a walk.
 *
 * <pre>
 *   anna: …              one of the {@link Commands}, or of the {@link Shares}
 *   join m1 as bob       with the token that was made for m1
 *   rename bob photos
 *   backup carl, restore carl, steal carl, stop carl, start carl
 *   cut anna,bob carl    these groups, from each other and the rest
 *   heal
 *   wait                 until all trials are over
 *   look                 after something else has happened to the machines
 * </pre>
 */
public final class Walk {
    static final String NEVER = "expect tag:contractor never reaches server";
    static final String ALWAYS = "expect router reaches server port " + PacketCases.WEB;

    final Network network;
    final Size size;
    final Map<String, Integer> endings = new TreeMap<>();
    final Cast cast = new Cast();
    final Hearsay hearsay;
    final List<Decision> decisions = new ArrayList<>();
    final Shares shares = new Shares(this);
    private final Commands commands = new Commands(this);
    private final List<String> steps = new ArrayList<>();
    private final Set<String> stopped = new HashSet<>();
    private final List<Fault> faults = new ArrayList<>();

    /** What the founding gave, and the ports that newcomers found open. It knows of no loss, and so undoes none. */
    private final Decision beginning = new Decision(0, "the beginning", "", Set.of());

    private Map<Access, String> probed = Map.of();
    private long probes;
    private long absences;

    /** The machines with which a walk begins, the founder first. */
    public enum Size {
        ONE(SERVER),
        TWO("anna", SERVER),
        OFFICE("anna", "carl", "dora", SERVER, ROUTER, "bob", "eve", "tom");

        @SuppressWarnings("ImmutableEnumChecker") // List.of
        final List<String> machines;

        Size(String... machines) {
            this.machines = List.of(machines);
        }
    }

    /** @param subject what should not be so */
    public record Fault(int step, String subject, String text) {
        @Override
        public String toString() {
            return "after step " + step + ", " + text;
        }
    }

    /** Founds the network. */
    public Walk(Network network, Size size) {
        this.size = size;
        this.network = network;
        this.hearsay = new Hearsay(network);
        String founder = size.machines.get(0);
        network.found(founder);
        if (size == Size.OFFICE) {
            furnishOffice();
        } else {
            furnishHome(founder);
        }
        network.run(founder, "name add " + Access.ALIAS + " --to server");
        network.run(founder, "dns add " + Access.DOMAIN + " " + (size == Size.OFFICE ? ROUTER : founder));
        for (String label : size.machines) {
            Device device = cast.add(label, label);
            device.id = network.id(label);
            device.name = label;
        }
        for (String guest : size == Size.OFFICE ? List.of("phone") : List.of("phone", "tablet")) {
            cast.add(guest, guest).connected(network, guest);
        }
        commands.commit(founder);
        for (String owner : size.machines.subList(0, size == Size.OFFICE ? 3 : 1)) {
            network.backUp(owner);
            hearsay.backUp(owner);
        }
        hearsay.spread();
        probed = Probes.of(network, cast);
        beginning.gains.addAll(probed.keySet());
        beginning.granted.addAll(probed.keySet());
        // It does not vouch for itself, and reaches nothing so far.
        beginning.gains.addAll(List.of(Access.key(SERVER), Access.place(SERVER), Access.name(SERVER)));
        cast.all().forEach(device -> device.hasArrived = true);
    }

    private void furnishHome(String founder) {
        if (size == Size.TWO) {
            network.add(SERVER, founder, "");
        }
        network.connect("tablet", founder, "guest add tablet --via server");
        String rules = network.file(
                "tag family =",
                "tag staff =",
                "tag contractor = tablet",
                "allow tag:staff to server",
                "allow tag:family to server port " + PacketCases.WEB,
                "deny tag:contractor to server",
                NEVER);
        network.run(founder, "rules apply --yes " + rules);
        network.connect("phone", founder, "guest add phone --via server --tag family");
    }

    private void furnishOffice() {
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
    }

    public List<String> steps() {
        return List.copyOf(steps);
    }

    /** Each once, in the order in which they appeared. */
    public List<Fault> faults() {
        return List.copyOf(faults);
    }

    /** How the commands ended that were not refused, and how many accesses were found and judged. */
    public String summary() {
        return steps.size() + " steps, commands " + endings + ", "
                + decisions.stream().mapToInt(each -> each.losses.size()).sum() + " reported losses, " + probes
                + " accesses and " + absences + " absences judged";
    }

    boolean has(Access access) {
        return probed.containsKey(access);
    }

    List<String> rulesInForce() {
        return network.get(SERVER, "/v1/rules").findValuesAsString("text").stream()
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
        if (first.endsWith(":") && words.get(1).equals("share")) {
            shares.run(steps.size(), words);
        } else if (first.endsWith(":")) {
            commands.run(steps.size(), step);
        } else if (List.of("cut", "heal", "wait").contains(first)) {
            changeNetwork(first, words.subList(1, words.size()));
        } else if (first.equals("look")) {
            network.machines().settle();
        } else if (cast.has(words.get(1))) {
            changeMachine(first, cast.get(words.get(1)), words.get(words.size() - 1));
        }
        hearsay.spread();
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
        } else if (verb.equals("rename")
                && runs
                && network.status(label).at("/node/standing").asString().equals("member")) {
            network.start(label, name);
            device.name = name;
        } else if (verb.equals("stop") && runs && !label.equals(SERVER)) {
            network.stop(label);
            stopped.add(label);
        } else if (verb.equals("start") && stopped.remove(label)) {
            network.start(label, device.name);
        } else if (verb.equals("backup") && runs) {
            network.backUp(label);
            hearsay.backUp(label);
            shares.backUp(label);
        } else if (verb.equals("restore") && hearsay.hasBackup(label)) {
            network.restore(label);
            hearsay.restore(label);
            device.isGhost |= device.wasDeposed;
            shares.restore();
        } else if (verb.equals("steal") && device.stolenSince == null) {
            device.stolenSince = network.moment();
        }
    }

    /** A gain counts at once. An access may be missing for as long as WireGuard takes to replace a dead session. */
    private void judge() {
        Instant end = network.machines().now().plus(Network.NEW_SESSION);
        List<Fault> missing = probe();
        while (!missing.isEmpty() && network.machines().now().isBefore(end)) {
            network.machines().settle();
            hearsay.spread();
            missing = probe();
        }
        missing.forEach(this::note);
    }

    /** Returns the faults that are about something missing. */
    private List<Fault> probe() {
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
        List<Fault> missing = judgeLosses(new Grants(law, cast));
        // A trial that lapses between two probes would mix two states.
        if (decisions.stream().noneMatch(trial -> isLapsing(trial, from))) {
            requireNamed(NEVER, reachesServer, this::note);
            requireNamed(ALWAYS, !has(Access.port(ROUTER, SERVER, PacketCases.WEB)), missing::add);
        }
        missing.addAll(shares.judge(steps.size()));
        return missing;
    }

    private List<Fault> judgeLosses(Grants grants) {
        List<Fault> wrong = new ArrayList<>();
        Set<Access> missing = grants.all()
                .flatMap(grant -> grant.granted.stream())
                .filter(access -> cast.has(access.who()) && !has(access))
                .collect(Collectors.toCollection(() -> new TreeSet<>(Comparator.comparing(Access::toString))));
        absences += missing.size();
        List<String> conflicts = missing.isEmpty() || !grants.hasConcurrency() ? List.of() : conflicts();
        for (Access access : missing) {
            if (conflicts.stream().anyMatch(conflict -> names(conflict, access, grants))) {
                // The owners have been told, and the finding may go before the access returns.
                grants.all().forEach(grant -> grant.granted.remove(access));
            } else if (wouldShow(access)) {
                grants.standing(access)
                        .ifPresent(grant -> wrong.add(new Fault(
                                steps.size(),
                                "not " + access,
                                "it is not so that " + access + ", which " + grant
                                        + " has granted, and no command was meant to take")));
            }
        }
        return wrong;
    }

    /** What the owners on the server's side are told of decisions that have met. */
    private List<String> conflicts() {
        return machines().stream()
                .filter(machine -> has(Access.role(machine, Access.OWNER))
                        && network.machines().runs(machine)
                        && hearsay.areConnected(machine, SERVER))
                .flatMap(owner -> network.status(owner).path("findings").valueStream())
                .filter(finding -> List.of("decisions-conflict", "rules-ineffective")
                        .contains(finding.path("code").asString()))
                .map(finding -> finding.path("evidence").asString())
                .toList();
    }

    private boolean names(String conflict, Access access, Grants grants) {
        if (conflict.contains("so only what")) {
            return (access.isPort() || access.isTag()) && grants.areRulesApart();
        } else if (access.isName() || access.isQueries()) {
            return conflict.contains(access.isName() ? Access.ALIAS : Access.DOMAIN);
        }
        Device holder = cast.get(access.who());
        return Report.words(conflict).contains(holder.name)
                && (holder.isGuest() || !(access.isPort() || access.isTag()));
    }

    /** Whether the probes would find it. If a device has lost its key, that loss stands for all the others. */
    private boolean wouldShow(Access access) {
        Device named = cast.get(access.who());
        if (access.equals(Access.place(named.label))) {
            return false;
        } else if (access.equals(Access.key(named.label))) {
            // The server vouches for no machine with which it has no tunnel.
            return named.hasArrived && !named.label.equals(SERVER) && isInTouch(named);
        } else if (access.isPortOf(ROUTER) && !has(Access.key(ROUTER))) {
            return false;
        } else if (access.isQueries()
                && !(beginning.gains.stream().anyMatch(Access::isQueries)
                        && cast.all().anyMatch(guest -> guest.isGuest() && has(Access.key(guest.label))))) {
            return false;
        } else if (named.label.equals(SERVER)) {
            return !access.isTag() && !access.isPortOf(SERVER);
        }
        return cast.all()
                .filter(device -> device.hasArrived && has(Access.key(device.label)))
                .filter(device -> access.isRole() ? device.equals(named) : device.place.equals(access.who()))
                .anyMatch(device -> !(access.isPort() || access.isQueries())
                        || (!access.isPortOf(device.label) && isInTouch(device)));
    }

    /** A cut names no guests, so one that takes the server away parts it from them too. */
    private boolean isInTouch(Device device) {
        return hearsay.areConnected(device.label, SERVER);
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
            if (device.hasArrived && device.admission != null) {
                probed.keySet().stream()
                        .filter(access -> access.who().equals(device.label))
                        .forEach(device.admission.granted::add);
            }
        }
    }

    private void requireNamed(String expectation, boolean isBroken, Consumer<Fault> fault) {
        if (isBroken
                && rulesInForce().contains(expectation)
                && hearsay.of(SERVER).stream().noneMatch(decision -> decision.overrides)
                && !network.findings(SERVER).contains("expectation-broken")) {
            fault.accept(new Fault(
                    steps.size(),
                    expectation,
                    "'" + expectation + "' is broken, nobody overrode it, and no finding names it"));
        }
    }

    void fault(String subject, String text) {
        note(new Fault(steps.size(), subject, text));
    }

    private void note(Fault fault) {
        if (faults.stream().noneMatch(earlier -> earlier.subject().equals(fault.subject()))) {
            faults.add(fault);
        }
    }

    /** The steps up to the last fault, for people. */
    public String story() {
        int end =
                faults.isEmpty() ? steps.size() : faults.get(faults.size() - 1).step();
        return Stream.iterate(1, number -> number + 1)
                .limit(end)
                .map(number -> "%3d  %s".formatted(number, steps.get(number - 1)))
                .collect(Collectors.joining("\n"));
    }
}
