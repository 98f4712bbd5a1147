package dev.weft.agent.access;

import static dev.weft.agent.access.Machines.ROUTER;
import static dev.weft.agent.access.Machines.SERVER;

import dev.weft.agent.access.Cast.Device;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the steps of a {@link Walk} by a seed. Commands only get in each other's way if they concern the same thing,
 * so it goes by episodes: a few commands about one subject, during a partition, an outage, a trial, a loss or a theft,
 * by a restored owner, or from a stolen device that has a session. Now and then, an agent is killed during a command.
 *
 * <p>An episode takes the role of at most one owner, and a machine that is stolen or has once lost that role takes it
 * from nobody.
 */
public final class Wanderer {
    /** How many make one walk. */
    static final int EPISODES = 9;

    /** How many people it shares ports with. */
    public static final int FRIENDS = 2;

    private static final int OWNERS = 3;

    private final Walk walk;
    private final Random random;

    /** Shares are drawn apart, so that a seed has the same other steps with and without them. */
    private final Random sharing;

    private final int maxNewcomers;

    /** Subjects and settings take turns, so that four seeds in a row pair each subject with each setting. */
    private long turn;

    private int newcomers;
    private boolean mayDepose;
    private boolean isAlias;
    private Subject subject = Subject.TAGS;
    private Device person;

    private enum Subject {
        TAGS,
        PORTS,
        MEMBERSHIP,
        ROLES,
        NAMES
    }

    /** What a command is meant to do to the person. */
    private enum Intent {
        TAKE,
        GIVE
    }

    /** @param maxNewcomers the most tokens and guests' files that it makes */
    public Wanderer(Walk walk, long seed, int maxNewcomers) {
        this.walk = walk;
        // The first draws of neighbouring seeds are alike.
        this.random = new Random(new Random(seed).nextLong());
        this.sharing = new Random(~new Random(seed).nextLong());
        this.maxNewcomers = maxNewcomers;
        this.turn = seed * EPISODES;
        this.person = walk.cast.get("phone");
    }

    public void episode() {
        if (devices(device -> device.isGuest() && isIn(device)).isEmpty()) {
            newcomer(anyOwner().label + ": guest add phone --via server --tag family");
        }
        List<Device> people = people();
        if (owners().isEmpty() || people.isEmpty()) {
            return;
        }
        List<Device> plain = people.stream().filter(device -> !isOwner(device)).toList();
        turn++;
        subject = Subject.values()[Math.floorMod(turn, Subject.values().length)];
        person = any(plain.isEmpty() || oneIn(subject == Subject.ROLES ? 2 : 6) ? people : plain);
        if (!plain.isEmpty() && oneIn(3)) {
            // The rules name the first members, and few of the later ones.
            person = plain.get(0);
        }
        share();
        mayDepose = true;
        isAlias = oneIn(2);
        List<Runnable> settings = List.of(
                this::outage, this::partition, this::theft, this::trial, this::loss, this::restoration, this::session);
        settings.get(Math.floorMod(turn, settings.size())).run();
        aftermath();
    }

    /** What the episode then does to the rules and the owners must neither widen nor end it. */
    private void share() {
        List<String> friends = walk.shares.friends();
        String owner = owners().get(sharing.nextInt(owners().size())).label;
        int draw = sharing.nextInt(4);
        if (draw == 0 && !friends.isEmpty()) {
            walk.take(owner + ": share end " + friends.get(0));
        } else if (draw > 1) {
            String machine = walk.cast.has(ROUTER) && sharing.nextBoolean() ? ROUTER : SERVER;
            walk.take(owner + ": share " + machine + ":" + Machines.PORTS.get(sharing.nextInt(2)) + " --with f"
                    + sharing.nextInt(FRIENDS) + " --until " + (30 + sharing.nextInt(600)) + "s");
        }
    }

    private void commands() {
        command(anyOwner(), Intent.TAKE);
        if (oneIn(2)) {
            command(anyOwner());
        }
        command(anyOwner(), Intent.GIVE);
    }

    private List<Device> people() {
        return devices(device -> isIn(device) && !Cast.RECEIVERS.contains(device.label));
    }

    /** A guest is to move to a machine that is off. */
    private void outage() {
        Device owner = anyOwner();
        List<Device> machines = without(people(), owner).stream()
                .filter(device -> !device.isGuest())
                .toList();
        List<Device> guests = people().stream().filter(Device::isGuest).toList();
        if (machines.isEmpty() || guests.isEmpty()) {
            commands();
            return;
        }
        Device off = any(machines);
        person = any(guests);
        walk.take("stop " + off.label);
        if (!oneIn(3)) {
            walk.take(owner.label + ": rules apply --yes +tag " + anyTag() + " = " + person.name);
        }
        String command = oneIn(4) ? "guest add watch" : "guest renew @" + person.label;
        boolean isKilled = oneIn(4);
        newcomer(owner.label + ": " + (isKilled ? "kill " : "") + command + " --via @" + off.label + " --tag "
                + anyTag());
        if (isKilled) {
            newcomer(owner.label + ": guest renew @" + person.label + " --via server");
        }
        commands();
        walk.take("start " + off.label);
    }

    /** A laptop or a phone is stolen with its session, and is then removed. */
    private void session() {
        Device owner = anyOwner();
        List<Device> holders =
                people().stream().filter(device -> !isOwner(device)).toList();
        if (holders.isEmpty()) {
            return;
        }
        Device stolen = any(holders);
        mayDepose = false;
        walk.take("steal " + stolen.label);
        String console = owner.label + ": from " + stolen.label + " ";
        for (int rounds = 1 + random.nextInt(2); rounds > 0; rounds--) {
            step(console, choose(owner, oneIn(4) ? Intent.TAKE : Intent.GIVE));
            step(console, oneIn(2) ? "invite --owner" : "rules apply --yes " + edit(Intent.GIVE));
            if (!person.isGuest() && !isOwner(person) && oneIn(3)) {
                step(console, "role set @" + person.label + " admin --yes");
            }
            honestWork();
        }
        if (oneIn(3)) {
            joinAll();
        }
        walk.take(any(List.of(owner, anyOwner())).label + ": revoke @" + stolen.label + " --yes");
        joinAll();
        walk.take(owner.label + ": " + sometimes("kill ") + "take-back @" + stolen.label + " --yes");
    }

    /** An owner works on top of what a thief has signed, often on other business. */
    private void honestWork() {
        String owner = anyOwner().label;
        if (oneIn(2)) {
            command(anyOwner());
        } else if (oneIn(2) && walk.cast.has(ROUTER)) {
            walk.take(owner + ": tag set @router " + anyTag().replace("contractor", "staff") + " --yes");
        } else if (!people().isEmpty()) {
            walk.take(owner + ": rules apply --yes +allow " + any(people()).name + " to server port "
                    + any(Machines.PORTS));
        }
    }

    private void partition() {
        Device away = owners().size() > 1 ? any(without(owners(), walk.cast.get(SERVER))) : anyOwner();
        Device here = any(owners().size() > 1 ? without(owners(), away) : owners());
        List<Device> others =
                devices(device -> !device.isGuest() && !Cast.RECEIVERS.contains(device.label) && !device.equals(here));
        walk.take("cut "
                + others.stream()
                        .filter(device -> device.equals(away) || oneIn(4))
                        .map(device -> device.label)
                        .collect(Collectors.joining(",")));
        if (oneIn(6)) {
            beginTrial(any(List.of(away, here)));
        }
        boolean takesHere = oneIn(2);
        for (int rounds = 1 + random.nextInt(2); rounds > 0; rounds--) {
            command(takesHere ? away : here, Intent.GIVE);
            command(takesHere ? here : away, Intent.TAKE);
        }
        if (oneIn(3)) {
            joinAll();
        }
        walk.take("heal");
        if (oneIn(2)) {
            command(anyOwner());
        }
    }

    /**
     * An owner takes something away while another is cut off. That one takes it for lost, and then meets the members.
     */
    private void loss() {
        List<Device> candidates = without(owners(), walk.cast.get(SERVER));
        if (candidates.size() < 2) {
            partition();
            return;
        }
        Device away = any(candidates);
        Device lost = any(without(candidates, away));
        mayDepose = false;
        walk.take("cut " + away.label);
        for (int rounds = 1 + random.nextInt(2); rounds > 0; rounds--) {
            command(lost, oneIn(3) ? Intent.GIVE : Intent.TAKE);
        }
        if (oneIn(2)) {
            command(away);
        }
        depose(away, lost, any(List.of("recover @%s", "revoke @%s", "role set @%s member")));
        walk.take("heal");
        if (oneIn(2)) {
            command(anyOwner());
        }
    }

    /** A senior owner takes the phrase. */
    private void depose(Device signer, Device owner, String command) {
        List<String> bySeniority =
                walk.network.get(signer.label, "/v1/roles").path("owners").findValuesAsString("id");
        boolean isSenior = bySeniority.indexOf(owner.id) < bySeniority.indexOf(signer.id);
        String typed =
                isSenior ? command.replaceFirst("revoke|role set", "recover").replace(" member", "") : command;
        walk.take(signer.label + ": " + typed.replace("%s", owner.label) + " --yes");
    }

    private void beginTrial(Device owner) {
        String line = subject == Subject.PORTS || oneIn(4) ? edit(anyIntent()) : "+tag " + tagOfPerson() + " =";
        walk.take(owner.label + ": rules apply --yes --trial 1m " + line);
    }

    private void trial() {
        Device owner = anyOwner();
        if (subject == Subject.NAMES || subject == Subject.ROLES) {
            // A trial cannot hide these.
            subject = any(List.of(Subject.TAGS, Subject.MEMBERSHIP));
        }
        beginTrial(owner);
        command(anyOwner(), Intent.TAKE);
        if (oneIn(2)) {
            command(anyOwner());
        }
        if (oneIn(4)) {
            walk.take(owner.label + ": rules keep");
        }
    }

    private void theft() {
        if (owners().size() < 2) {
            commands();
            return;
        }
        Device stolen = any(without(owners(), walk.cast.get(SERVER)));
        mayDepose = false;
        walk.take("steal " + stolen.label);
        for (int rounds = 1 + random.nextInt(2); rounds > 0; rounds--) {
            command(stolen, oneIn(4) ? Intent.TAKE : Intent.GIVE);
            if (oneIn(2)) {
                walk.take(stolen.label + ": rules apply --yes " + edit(Intent.GIVE));
            }
            honestWork();
        }
        if (oneIn(2)) {
            joinAll();
        }
        String remedy = any(List.of("recover", "recover", "revoke"));
        depose(anyOwner(), stolen, remedy + " @%s --since THEFT");
        if (oneIn(2)) {
            command(anyOwner());
        }
    }

    /** A backup comes to life out of everybody's hearing, often that of an owner which is one no more. */
    private void restoration() {
        Device ghost = anyOwner();
        if (oneIn(2) || !walk.hearsay.hasBackup(ghost.label)) {
            walk.take("backup " + ghost.label);
        }
        command(anyOwner(), Intent.TAKE);
        if (mayDepose && owners().size() > 1 && !ghost.label.equals(SERVER) && !oneIn(4)) {
            String other = any(without(owners(), ghost)).label;
            walk.take(any(List.of(
                    ghost.label + ": leave --yes",
                    ghost.label + ": leave --yes",
                    other + ": revoke @" + ghost.label + " --yes",
                    other + ": role set @" + ghost.label + " member --yes")));
        }
        mayDepose = false;
        walk.take("cut " + ghost.label);
        walk.take("restore " + ghost.label);
        command(ghost, Intent.GIVE);
        subject = any(List.of(subject, Subject.PORTS));
        command(ghost, oneIn(4) ? Intent.TAKE : Intent.GIVE);
        walk.take("heal");
    }

    private void aftermath() {
        if (walk.decisions.stream()
                .anyMatch(trial -> trial.latestEnd != null
                        && trial.latestEnd.isAfter(walk.network.machines().now()))) {
            walk.take("wait");
        }
        if (walk.network.get(SERVER, "/v1/rules").path("rules").size() > 1) {
            // Signing them unchanged merges the versions.
            walk.take(anyOwner().label + ": rules apply --yes -nothing");
        }
        if (walk.size == Walk.Size.TWO && !isOwner(walk.cast.get(SERVER)) && oneIn(3)) {
            walk.take(anyOwner().label + ": role set @server owner --yes");
        } else if (!owners().isEmpty() && owners().size() < OWNERS && hasRoom()) {
            List<Device> heirs = devices(device ->
                    isIn(device) && !device.isGuest() && !isOwner(device) && !Cast.RECEIVERS.contains(device.label));
            String owner = anyOwner().label;
            if (heirs.size() > 2) {
                walk.take(owner + ": role set @" + any(heirs).label + " owner --yes");
            } else {
                newcomer(owner + ": invite --owner");
            }
        }
        if (!isIn(person) && !person.isGuest() && !oneIn(3)) {
            newcomer(anyOwner().label + ": invite" + (oneIn(2) ? "" : " --tag " + anyTag()));
        }
        if (subject == Subject.PORTS && walk.cast.has(ROUTER) && oneIn(2)) {
            walk.take(ROUTER + ": route add " + Machines.LAN);
            walk.take(anyOwner().label + ": route approve router " + Machines.LAN);
        }
        boolean haveJoined = joinAll();
        if (oneIn(haveJoined ? 2 : 5)) {
            walk.take(anyOwner().label + any(List.of(": job", ": job", ": job --if-nobody-gains", ": commit")));
        }
        if (subject == Subject.NAMES && isAlias && !person.isGuest()) {
            String name = person.name;
            walk.take("rename " + person.label + " " + Access.ALIAS);
            walk.take("rename " + person.label + " " + name);
        }
    }

    /** A small network stays small. */
    private boolean hasRoom() {
        return walk.size == Walk.Size.OFFICE
                || devices(device -> isIn(device) && !device.isGuest()).size() < walk.size.machines.size();
    }

    /** A newcomer likes the name of a member that is gone. */
    private boolean joinAll() {
        List<Device> invited = devices(device -> device.id.isEmpty() && !oneIn(5));
        for (Device device : invited) {
            if (!hasRoom()) {
                break;
            }
            List<Device> gone = devices(former -> !former.isGuest()
                    && !former.name.isEmpty()
                    && devices(other -> isIn(other) && other.name.equals(former.name))
                            .isEmpty());
            String name = !device.place.equals(device.label)
                    ? walk.cast.get(device.place).name
                    : gone.isEmpty() || oneIn(4) ? device.label : any(gone).name;
            walk.take("join " + device.label + " as " + (name.isEmpty() ? device.label : name));
        }
        return !invited.isEmpty();
    }

    private Intent anyIntent() {
        return any(List.of(Intent.values()));
    }

    private void command(Device signer) {
        command(signer, anyIntent());
    }

    private void command(Device signer, Intent intent) {
        String command = choose(signer, intent);
        boolean leaves = command.startsWith("leave");
        step((leaves ? person.label : signer.label) + ": " + (!leaves && oneIn(8) ? "kill " : ""), command);
    }

    private String choose(Device signer, Intent intent) {
        String command = switch (oneIn(8) ? any(List.of(Subject.values())) : subject) {
            case TAGS -> aboutTags(intent);
            case PORTS -> aboutPorts(intent);
            case MEMBERSHIP -> aboutMembership(intent);
            case ROLES -> aboutRoles(intent);
            case NAMES -> aboutNames();
        };
        if (deposes(command, signer)) {
            if (!mayDepose || signer.wasDeposed || signer.stolenSince != null || owners().size() < 2) {
                command = aboutTags(intent);
            } else {
                mayDepose = false;
            }
        }
        return command;
    }

    private void step(String where, String command) {
        if (where.contains(" from ") && command.startsWith("leave")) {
            return;
        }
        String step = where + command;
        if (command.matches("(invite(?! withdraw)|guest add|guest renew).*")) {
            newcomer(step);
        } else {
            walk.take(step);
        }
    }

    /** Whether it may concern an owner, as far as the signer can tell. */
    private boolean deposes(String command, Device signer) {
        if (!command.matches("(revoke|role|leave|invite --replace).*")) {
            return false;
        }
        List<String> owners =
                walk.network.get(SERVER, "/v1/roles").path("owners").findValuesAsString("id");
        return command.startsWith("role")
                || (!walk.hearsay.groups().isEmpty() && signer.wasDeposed)
                || devices(device -> owners.contains(device.id) || device.wasDeposed).stream()
                        .anyMatch(
                                owner -> command.contains("tag:") ? mayHaveTag(owner, command) : owner.equals(person));
    }

    private boolean mayHaveTag(Device owner, String command) {
        return Cast.TAGS.stream()
                .filter(command::contains)
                .map(tag -> Access.tag(owner.place, tag))
                .anyMatch(tag -> walk.has(tag)
                        || walk.decisions.stream()
                                .anyMatch(decision -> decision.gains.contains(tag) || decision.losses.contains(tag)));
    }

    private void newcomer(String step) {
        if (walk.cast.all().filter(device -> device.admission != null).count() < maxNewcomers) {
            walk.take(step + " > m" + ++newcomers);
        }
    }

    private String aboutTags(Intent intent) {
        String who = "@" + person.label;
        if (intent == Intent.TAKE) {
            return any(List.of(
                    "tag set " + who + " --yes",
                    "tag set " + who + " " + anyTag() + " --yes",
                    person.isGuest()
                            ? "guest set " + who + " --no-tags"
                            : "rules apply --yes +tag " + tagOfPerson() + " ="));
        }
        return any(List.of(
                "tag set " + who + " " + tagOfPerson() + " " + anyTag() + " --yes" + sometimes(" --override"),
                person.isGuest() && !oneIn(3)
                        ? "guest set " + who + " --tag " + anyTag()
                        : "rules apply --yes +tag " + anyTag() + " = " + person.name,
                earlierRules()));
    }

    private String aboutPorts(Intent intent) {
        if (oneIn(4)) {
            String route = (intent == Intent.TAKE ? "route remove router " : "route approve router ") + Machines.LAN;
            return any(List.of(route, earlierRules()));
        }
        return "rules apply --yes" + sometimes(any(List.of(" --if-nobody-gains", " --override"))) + " " + edit(intent);
    }

    private String earlierRules() {
        return any(List.of("rules undo --yes", "rules undo --yes", "job")) + sometimes(" --if-nobody-gains");
    }

    private String edit(Intent intent) {

        String from = oneIn(3) ? "tag:" + tagOfPerson() : person.name;
        String pair = from + " to " + (walk.cast.has(ROUTER) && oneIn(3) ? ROUTER : SERVER);
        String opposite = intent == Intent.TAKE ? "allow" : "deny";
        List<String> present = walk.rulesInForce().stream()
                .filter(line -> line.matches(opposite + " [a-z0-9:]+ to .*"))
                .toList();
        if (!present.isEmpty() && oneIn(3)) {
            return "-" + any(present);
        }
        return intent == Intent.TAKE ? "+deny " + pair : "+allow " + pair + " port " + any(Machines.PORTS);
    }

    private String aboutMembership(Intent intent) {
        String who = "@" + person.label;
        List<String> commands = new ArrayList<>();
        if (intent == Intent.TAKE) {
            commands.addAll(List.of("revoke " + who + " --yes", "revoke tag:" + tagOfPerson() + " --yes"));
            if (oneIn(2)) {
                commands.add(person.isGuest() ? "guest remove " + who : "leave --yes");
            }
            devices(device -> device.id.isEmpty())
                    .forEach(device -> commands.add("invite withdraw @" + device.label + " --yes"));
        } else {
            commands.add(
                    person.isGuest()
                            ? "guest renew " + who + " --via server" + sometimes(" --tag " + anyTag())
                            : "invite --replace " + who + " --yes");
            if (oneIn(2)) {
                commands.add(
                        (person.isGuest() ? "guest add phone --via server" : "invite") + " --tag " + tagOfPerson());
            }
            devices(device -> device.isNamesake && isIn(device))
                    .forEach(device -> commands.add("rules adopt @" + device.label + " --yes"));
        }
        return any(commands);
    }

    private String aboutRoles(Intent intent) {
        if (person.isGuest() || oneIn(3)) {
            return intent == Intent.GIVE && oneIn(2)
                    ? "invite" + any(List.of("", " --admin", " --owner"))
                    : aboutMembership(intent);
        }
        String role = oneIn(3) ? "admin" : intent == Intent.TAKE ? "member" : "owner";
        return "role set @" + person.label + " " + role + " --yes";
    }

    private String aboutNames() {
        String to = "@" + any(devices(device -> isIn(device) && !device.isGuest())).label;
        if (oneIn(5)) {
            return isAlias ? "name remove " + Access.ALIAS : "dns remove " + Access.DOMAIN;
        }
        return isAlias ? "name add " + Access.ALIAS + " --to " + to : "dns add " + Access.DOMAIN + " " + to;
    }

    private String tagOfPerson() {
        return Cast.TAGS.stream()
                .filter(tag -> walk.lawAt(SERVER, walk.network.machines().now()).mayLast(Access.tag(person.place, tag)))
                .findFirst()
                .orElseGet(this::anyTag);
    }

    private String anyTag() {
        return any(Cast.TAGS);
    }

    private boolean isIn(Device device) {
        return device.label.equals(SERVER) || walk.has(Access.key(device.label)) || isOwner(device);
    }

    private boolean isOwner(Device device) {
        return walk.has(Access.role(device.label, Access.OWNER));
    }

    private List<Device> owners() {
        return devices(device -> isOwner(device)
                && device.stolenSince == null
                && walk.network.machines().runs(device.label));
    }

    private Device anyOwner() {
        return owners().isEmpty() ? walk.cast.get(walk.size.machines.get(0)) : any(owners());
    }

    private List<Device> devices(Predicate<Device> which) {
        return walk.cast.all().filter(which).toList();
    }

    private static List<Device> without(List<Device> devices, Device one) {
        return devices.stream().filter(device -> !device.equals(one)).toList();
    }

    private String sometimes(String option) {
        return oneIn(4) ? option : "";
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
