package dev.weft.agent.access;

import dev.weft.agent.access.Cast.Device;
import dev.weft.agent.world.Printed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the commands of a {@link Walk}, and notes what each told its user. A step is {@code MACHINE: ARGUMENTS}, where
 * {@code @bob} stands for that device's id, a guest's name or an unused token's name, and {@code THEFT} for the time at
 * which that device was stolen. {@code > m1} at the end names the device that gets the token or the guest's file.
 *
 * <pre>
 *   rules apply OPTIONS +LINE    the present rules with this line, or without it for -LINE
 *   commit                       keeps the present rules in git
 *   job OPTIONS                  applies the file from git
 *   kill COMMAND                 the agent is killed once it has signed something, and starts again
 *   from bob COMMAND             in that device's session of the machine's console
 * </pre>
 */
final class Commands {
    private static final Duration TRIAL = Duration.ofMinutes(1);
    private static final Duration ROUNDING = Duration.ofSeconds(2);
    private static final Pattern STEP =
            Pattern.compile("(\\S+): (?:(kill) |from (\\S+) )?(.*?)(?: ([+-])([a-z].*))?(?: > (\\S+))?");
    private static final Pattern DEVICE = Pattern.compile("@(\\S+)");
    private static final Pattern INVITE = Pattern.compile("Invite (\\w+):");
    private static final Pattern ALLOW = Pattern.compile("\\+allow (tag:)?(\\S+) to (\\S+) port (\\d+)");
    private static final Pattern MAY_STAND = Pattern.compile("stays as shown|it is not known (whether|where) this is");

    private final Walk walk;
    private List<String> inGit = List.of();

    Commands(Walk walk) {
        this.walk = walk;
    }

    void commit(String machine) {
        inGit = walk.network.resolvedRules(machine);
    }

    void run(int number, String step) {
        Matcher parts = STEP.matcher(step);
        if (!parts.matches()) {
            throw new IllegalArgumentException(step);
        }
        String signer = parts.group(1);
        String from = Objects.requireNonNullElse(parts.group(3), "");
        String typed = parts.group(4);
        List<String> labels =
                DEVICE.matcher(typed).results().map(device -> device.group(1)).toList();
        if (!walk.network.machines().runs(signer)
                || !labels.stream().allMatch(walk.cast::has)
                || !mayOpenConsole(from, signer)) {
            return;
        } else if (typed.equals("commit")) {
            commit(signer);
            return;
        }
        Decision decision = new Decision(number, step, signer, walk.hearsay.of(signer));
        decision.time = walk.network.machines().now();
        List<Device> named = labels.stream().map(walk.cast::get).toList();
        decision.named = named;
        decision.from = from;
        String line = expand(typed, named);
        if (typed.startsWith("job")) {
            line = "rules apply --yes --json" + typed.substring("job".length()) + " "
                    + walk.network.file(inGit.toArray(String[]::new));
        } else if (parts.group(5) != null) {
            line += " " + edited(signer, parts.group(5).equals("+"), parts.group(6));
        }
        run(
                new Typed(
                        decision, typed, named, Objects.requireNonNullElse(parts.group(7), ""), parts.group(2) != null),
                line);
    }

    private boolean mayOpenConsole(String device, String owner) {
        return device.isEmpty()
                || (walk.has(Access.key(device))
                        && walk.hearsay.areConnected(
                                walk.cast.get(device).isGuest() ? Machines.SERVER : device, owner));
    }

    /** @param newcomer empty for none */
    private record Typed(Decision decision, String text, List<Device> named, String newcomer, boolean kills) {
        boolean is(String beginning) {
            return text.startsWith(beginning);
        }

        List<String> tags() {
            return Cast.TAGS.stream().filter(Report.words(text)::contains).toList();
        }

        String place() {
            return named.isEmpty() ? newcomer : named.get(0).place;
        }
    }

    private String expand(String typed, List<Device> named) {
        String line = DEVICE.matcher(typed).replaceAll(label -> {
            Device device = walk.cast.get(label.group(1));
            return device.isGuest() && !typed.startsWith("take-back")
                    ? device.name
                    : device.id.isEmpty() ? device.invite : device.id;
        });
        return named.isEmpty() ? line : line.replace("THEFT", String.valueOf(named.get(0).stolenSince));
    }

    private String edited(String signer, boolean adds, String line) {
        List<String> lines = new ArrayList<>(walk.network.resolvedRules(signer));
        // A tag has one line.
        lines.removeIf(present -> present.equals(line) || present.startsWith(line.replaceFirst("=.*|$", "=")));
        if (adds) {
            lines.add(line);
        }
        return walk.network.file(lines.toArray(String[]::new));
    }

    private void run(Typed meant, String line) {
        Decision decision = meant.decision();
        Network network = walk.network;
        SixthLaw law = walk.lawAt(decision.signer, decision.time);
        Cast.Names names = walk.cast.namesAmong(
                network.get(decision.signer, "/v1/members"), place -> law.mayLast(Access.place(place)));
        Printed printed = meant.is("guest") && !meant.newcomer().isEmpty()
                ? network.connect(meant.newcomer(), decision.signer, line, whole -> attempt(meant, whole))
                : attempt(meant, line);
        Typed typed = meant.is("guest renew") ? forRenewedGuest(meant, printed) : meant;
        boolean isKilled = typed.kills() && !network.machines().runs(decision.signer);
        if (isKilled) {
            network.start(decision.signer, network.name(decision.signer));
        }
        // A command that fails, also with its agent, leaves all as it was, or says that it may not have.
        if (printed.succeeded() || MAY_STAND.matcher(printed.err()).find()) {
            Report.read(printed.all(), names, decision);
            describe(typed);
            decision.voidsABranch = printed.all().contains("a revocation keeps only one branch");
            noteWhatWasAskedFor(typed, names, printed);
            noteWhatItRepeats(typed, names);
            noteWhatARemovedDeviceDecided(decision, printed.all());
            decision.taken.addAll(decision.losses);
            // What the signer had been told was gone already is not lost again.
            decision.losses.removeIf(access -> !law.mayLast(access));
            walk.cast.all().forEach(device -> {
                device.wasDeposed |= decision.losses.contains(Access.role(device.label, Access.OWNER));
            });
        } else if (!printed.err().contains("has not opened its port")) {
            return;
        }
        walk.endings.merge(
                isKilled
                        ? "killed"
                        : !printed.succeeded()
                                ? "failed halfway"
                                : decision.from.isEmpty() ? "done" : "done from a device",
                1,
                Integer::sum);
        walk.decisions.add(decision);
        walk.hearsay.tell(decision);
    }

    /** On a machine that has missed a change, the name stands for a former guest. The user is shown its key. */
    private Typed forRenewedGuest(Typed meant, Printed printed) {
        List<Device> shown = walk.cast
                .all()
                .filter(device -> device.isGuest() && printed.all().contains("key " + device.guestKey + " ->"))
                .toList();
        if (shown.isEmpty()) {
            return meant;
        }
        meant.decision().named = shown;
        return new Typed(meant.decision(), meant.text(), shown, meant.newcomer(), meant.kills());
    }

    private Printed attempt(Typed typed, String line) {
        Decision decision = typed.decision();
        if (typed.kills()) {
            return walk.network.attemptUntilKilled(decision.signer, line);
        }
        return decision.from.isEmpty()
                ? walk.network.attempt(decision.signer, line)
                : walk.network.attemptFrom(decision.from, decision.signer, line);
    }

    private void describe(Typed typed) {
        Decision decision = typed.decision();
        decision.isByThief = walk.cast.get(decision.signer).stolenSince != null;
        decision.isByGhost = walk.cast.get(decision.signer).isGhost;
        decision.endsTheft = typed.text().contains("THEFT") || typed.is("take-back");
        decision.recovers = typed.is("recover");
        decision.overrides = typed.text().contains("--override");
        decision.signsRules = typed.is("rules") || typed.is("job") || typed.is("tag set");
        if (typed.text().contains("--trial")) {
            Instant now = walk.network.machines().now();
            decision.earliestEnd = decision.time.plus(TRIAL).minus(ROUNDING);
            decision.latestEnd = now.plus(TRIAL).plus(ROUNDING);
        } else if (typed.is("rules keep")) {
            decision.keeps = walk.decisions.stream()
                    .filter(trial -> trial.latestEnd != null
                            && trial.signer.equals(decision.signer)
                            && decision.knew.contains(trial))
                    .reduce((earlier, later) -> later)
                    .orElse(null);
        }
    }

    /** A command that succeeds also tells its user that what they typed is now so. */
    private void noteWhatWasAskedFor(Typed typed, Cast.Names names, Printed printed) {
        Decision decision = typed.decision();
        if (!typed.newcomer().isEmpty()) {
            if (printed.succeeded()) {
                invite(typed, printed);
            }
            if (!typed.named().isEmpty()) {
                // A successor or a new key takes the place over.
                decision.losses.remove(Access.place(typed.place()));
                // Also from a machine that only a thief had put out, for which the preview shows no change.
                decision.taken.add(Access.key(typed.named().get(0).label));
            }
        } else if (typed.is("take-back")) {
            decidedFrom(typed.named().get(0), decision).forEach(decision.undoes::add);
        } else if (typed.is("tag set") || typed.is("guest set")) {
            for (String tag : Cast.TAGS) {
                (typed.tags().contains(tag) ? decision.gains : decision.losses).add(Access.tag(typed.place(), tag));
            }
        } else if (typed.is("revoke tag:")) {
            Set<String> staying = names.places(printed.all()
                    .lines()
                    .filter(line -> line.startsWith("Note:"))
                    .collect(Collectors.joining(" ")));
            names.heldPlaces()
                    .filter(place -> !staying.contains(place) && !decision.losses.contains(Access.place(place)))
                    .forEach(place ->
                            decision.losses.add(Access.tag(place, typed.tags().get(0))));
        } else if (typed.is("leave")) {
            decision.taken.add(Access.place(walk.cast.get(decision.signer).place));
            // No owner is told, and one may give the place to another machine meanwhile.
            decision.losses.remove(Access.place(walk.cast.get(decision.signer).place));
        } else if (typed.is("rules adopt")) {
            typed.named().get(0).isNamesake = false;
        } else if (typed.is("job")) {
            // The reader takes a name for the former member, unless a warning says that it is another machine now.
            List<String> warned = Report.words(printed.all().replaceFirst("(?s)\\{.*\"warnings\" :", ""));
            walk.cast
                    .all()
                    .filter(device -> device.isNamesake && !warned.contains(device.name))
                    .forEach(
                            device -> decision.gains.removeIf(gain -> gain.who().equals(device.place)));
        }
    }

    private void noteWhatItRepeats(Typed typed, Cast.Names names) {
        Decision decision = typed.decision();
        Matcher line = ALLOW.matcher(decision.step);
        if (line.find()) {
            Stream<String> places = line.group(1) == null
                    ? names.places(line.group(2)).stream()
                    : names.heldPlaces().filter(place -> walk.has(Access.tag(place, line.group(2))));
            places.map(place -> Access.port(place, line.group(3), Integer.parseInt(line.group(4))))
                    .filter(walk::has)
                    .forEach(decision.repeats::add);
        }
    }

    private Stream<Decision> decidedFrom(Device device, Decision later) {
        return later.knew.stream()
                .filter(earlier -> !earlier.from.isEmpty()
                        && !earlier.equals(later)
                        && walk.cast.get(earlier.from).place.equals(device.place));
    }

    /** A device has seen the tokens of its invites, and the owner that removes it must learn what else it has done. */
    private void noteWhatARemovedDeviceDecided(Decision removal, String printed) {
        for (Device device : walk.cast
                .all()
                .filter(each -> removal.losses.contains(Access.place(each.place)))
                .toList()) {
            for (Decision earlier : decidedFrom(device, removal).toList()) {
                walk.cast
                        .all()
                        .filter(invited -> earlier.equals(invited.admission) && invited.id.isEmpty())
                        .filter(invited -> walk.hearsay.areConnected(removal.signer, earlier.signer))
                        .forEach(invited -> removal.losses.add(Access.key(invited.label)));
                if (isInEffect(earlier, removal)
                        && removal.step.contains("@" + earlier.from + " ")
                        && !printed.contains("decided from " + walk.cast.get(earlier.from).name)) {
                    walk.fault(earlier.from, removal + " does not mention " + earlier);
                }
            }
        }
    }

    /** Whether somebody has an access that no command but this one has given since. */
    private boolean isInEffect(Decision earlier, Decision removal) {
        return (earlier.isInvite ? earlier.gains : earlier.granted)
                .stream()
                        .filter(walk::has)
                        .anyMatch(access -> removal.knew.stream()
                                .noneMatch(later -> later.number > earlier.number && later.gains.contains(access)));
    }

    private void invite(Typed typed, Printed printed) {
        Decision decision = typed.decision();
        Device newcomer = walk.cast.add(typed.newcomer(), typed.place());
        if (typed.is("guest")) {
            newcomer.connected(
                    walk.network,
                    typed.named().isEmpty()
                            ? Report.words(typed.text()).get(2)
                            : typed.named().get(0).name);
            typed.named().forEach(former -> decision.losses.add(Access.key(former.label)));
        } else {
            newcomer.token = printed.out();
            newcomer.invite = INVITE.matcher(printed.err())
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1);
            decision.isInvite = true;
            decision.needs = typed.text().matches("invite( --admin)?") ? Access.ADMIN : Access.OWNER;
        }
        // Whoever comes in by a thief's decision is the thief.
        newcomer.stolenSince = walk.cast.get(decision.from.isEmpty() ? decision.signer : decision.from).stolenSince;
        newcomer.admission = decision;
        decision.gains.addAll(List.of(Access.key(newcomer.label), Access.place(newcomer.place)));
        typed.tags().forEach(tag -> decision.gains.add(Access.tag(newcomer.place, tag)));
        Stream.of(Access.OWNER, Access.ADMIN)
                .filter(role -> typed.text().contains("--owner") || typed.text().contains("--" + role))
                .forEach(role -> decision.gains.add(Access.role(newcomer.label, role)));
    }
}
