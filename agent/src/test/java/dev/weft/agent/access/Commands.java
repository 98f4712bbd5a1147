package dev.weft.agent.access;

import dev.weft.agent.access.Cast.Device;
import dev.weft.agent.access.Machines.Printed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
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
 * </pre>
 */
final class Commands {
    private static final Duration TRIAL = Duration.ofMinutes(1);
    private static final Duration ROUNDING = Duration.ofSeconds(2);
    private static final Pattern STEP = Pattern.compile("(\\S+): (.*?)(?: ([+-])([a-z].*))?(?: > (\\S+))?");
    private static final Pattern DEVICE = Pattern.compile("@(\\S+)");
    private static final Pattern INVITE = Pattern.compile("Invite (\\w+):");

    /** These print no preview of their own, so their user is taken to have read that of {@code --dry-run}. */
    private static final Pattern SILENT = Pattern.compile("(guest (set|remove|renew)|name|dns|route) .*");

    private final Walk walk;
    private List<String> inGit = List.of();

    Commands(Walk walk) {
        this.walk = walk;
    }

    void commit(String machine) {
        inGit = resolved(machine);
    }

    /** The present rules; where two versions clash, the first. */
    private List<String> resolved(String machine) {
        return String.join("\n", walk.network.rules(machine))
                .replaceAll("(?ms)^=======$.*?^>>>>>>>[^\n]*|^<<<<<<<[^\n]*", "")
                .lines()
                .filter(line -> !line.isEmpty())
                .toList();
    }

    void run(int number, String step) {
        Matcher parts = STEP.matcher(step);
        if (!parts.matches()) {
            throw new IllegalArgumentException(step);
        }
        String signer = parts.group(1);
        String typed = parts.group(2);
        List<String> labels =
                DEVICE.matcher(typed).results().map(device -> device.group(1)).toList();
        if (!walk.network.machines().runs(signer) || !labels.stream().allMatch(walk.cast::has)) {
            return;
        } else if (typed.equals("commit")) {
            commit(signer);
            return;
        }
        Decision decision = new Decision(number, step, signer, walk.hearsay.of(signer));
        decision.time = walk.network.machines().now();
        List<Device> named = labels.stream().map(walk.cast::get).toList();
        String line = expand(typed, named);
        if (typed.startsWith("job")) {
            line = "rules apply --yes --json" + typed.substring("job".length()) + " "
                    + walk.network.file(inGit.toArray(String[]::new));
        } else if (parts.group(3) != null) {
            line += " " + edited(signer, parts.group(3).equals("+"), parts.group(4));
        }
        run(new Typed(decision, typed, named, parts.group(5) == null ? "" : parts.group(5)), line);
    }

    /** @param newcomer empty for none */
    private record Typed(Decision decision, String text, List<Device> named, String newcomer) {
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
            return device.isGuest() ? device.name : device.id.isEmpty() ? device.invite : device.id;
        });
        return named.isEmpty() ? line : line.replace("THEFT", String.valueOf(named.get(0).stolenSince));
    }

    private String edited(String signer, boolean adds, String line) {
        List<String> lines = new ArrayList<>(resolved(signer));
        // A tag has one line.
        lines.removeIf(present -> present.equals(line) || present.startsWith(line.replaceFirst("=.*|$", "=")));
        if (adds) {
            lines.add(line);
        }
        return walk.network.file(lines.toArray(String[]::new));
    }

    private void run(Typed typed, String line) {
        Decision decision = typed.decision();
        Network network = walk.network;
        boolean connects = typed.is("guest") && !typed.newcomer().isEmpty();
        if (connects && !walk.hearsay.areConnected(decision.signer, Machines.SERVER)) {
            // The command would wait for the gateway by the real clock, and then undo itself.
            return;
        }
        SixthLaw law = walk.lawAt(decision.signer, decision.time);
        Cast.Names names = walk.cast.namesAmong(
                network.get(decision.signer, "/v1/members"), place -> law.mayLast(Access.place(place)));
        String shown = SILENT.matcher(line).matches()
                ? network.attempt(decision.signer, line + " --dry-run").all()
                : "";
        Printed printed = connects
                ? network.connect(typed.newcomer(), decision.signer, line)
                : network.attempt(decision.signer, line);
        if (printed.succeeded()) {
            Report.read(shown + printed.all(), names, decision);
            describe(typed);
            noteWhatWasAskedFor(typed, names, printed);
            // What the signer had been told was gone already is not lost again.
            decision.losses.removeIf(access -> !law.mayLast(access));
            walk.cast.all().forEach(device -> {
                device.wasDeposed |= decision.losses.contains(Access.role(device.label, Access.OWNER));
            });
            walk.decisions.add(decision);
            walk.hearsay.tell(decision);
        }
    }

    private void describe(Typed typed) {
        Decision decision = typed.decision();
        decision.isByThief = walk.cast.get(decision.signer).stolenSince != null;
        decision.endsTheft = typed.text().contains("THEFT");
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
            invite(typed, printed);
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

    private void invite(Typed typed, Printed printed) {
        Decision decision = typed.decision();
        Device newcomer = walk.cast.add(typed.newcomer(), typed.place());
        if (typed.is("guest")) {
            connected(
                    newcomer,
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
            decision.needs = typed.text().equals("invite") ? Access.ADMIN : Access.OWNER;
        }
        decision.losses.remove(Access.place(newcomer.place));
        decision.gains.addAll(List.of(Access.key(newcomer.label), Access.place(newcomer.place)));
        typed.tags().forEach(tag -> decision.gains.add(Access.tag(newcomer.place, tag)));
        Stream.of(Access.OWNER, Access.ADMIN)
                .filter(role -> typed.text().contains("--owner") || typed.text().contains("--" + role))
                .forEach(role -> decision.gains.add(Access.role(newcomer.label, role)));
    }

    void connected(Device guest, String name) {
        guest.id = walk.network.id(guest.label);
        guest.name = name;
        guest.guestKey = GuestFile.read(walk.network.machines().files().resolve(guest.label + ".conf"))
                .publicKey()
                .toString()
                .substring(0, 8);
    }
}
