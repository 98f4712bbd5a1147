package dev.weft.agent.access;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the gains and losses from what a command printed. What it cannot read shows neither. */
final class Report {
    private static final Pattern ROW = Pattern.compile(" {2}(\\w+) +(.+?): (.*) -> (.*)");
    private static final Pattern SENTENCE = Pattern.compile("(?: *\"text\" : \")?(.+?) (gain|lose)s? (.+?)\\.\"?,?");
    private static final Pattern PORTS = Pattern.compile("(?:all )?access to (.+?)(?: on (.+))?");
    private static final Pattern TWICE =
            Pattern.compile(".*tag:\\S+ also gives (.+?) access to (.+?)(?: on (.+))?, which is open already.*");
    private static final Pattern TAG = Pattern.compile("tag:([a-z]+)");
    private static final Pattern RANGE = Pattern.compile("(\\d+)(?:-(\\d+))?(/udp)?");
    private static final String EVERYBODY = "Everybody";
    private static final String DURING_TRIAL = "while the trial runs";
    private static final String AFTER_TRIAL = "once the trial is over";

    private final Cast.Names names;
    private final Decision decision;

    /** The time for which a line is meant; empty if it holds from now on. */
    private final String time;
    /** A change that is meant for one side of a trial's end is a promise only if a line says it of the other too. */
    private final Set<List<?>> halves;

    /** Whether it notes all that a line may stand for, or only what it promises. */
    private final boolean isWide;

    private Report(Cast.Names names, Decision decision, String time, Set<List<?>> halves, boolean isWide) {
        this.isWide = isWide;
        this.time = time;
        this.halves = halves;
        this.names = names;
        this.decision = decision;
    }

    /** Adds to the decision's gains and losses. */
    static void read(String printed, Cast.Names names, Decision decision) {
        read(printed, names, decision, true);
        read(printed, names, decision, false);
    }

    private static void read(String printed, Cast.Names names, Decision decision, boolean isWide) {
        Set<List<?>> halves = new HashSet<>();
        printed.lines().forEach(line -> {
            String time = line.contains(DURING_TRIAL) ? DURING_TRIAL : line.contains(AFTER_TRIAL) ? AFTER_TRIAL : "";
            Report report = new Report(names, decision, time, halves, isWide);
            Matcher row = ROW.matcher(line);
            Matcher sentence = SENTENCE.matcher(line);
            Matcher twice = TWICE.matcher(line);
            if (twice.matches()) {
                report.accesses(
                                twice.group(1),
                                twice.group(2),
                                port -> twice.group(3) == null || covers(twice.group(3), port))
                        .forEach(decision.repeats::add);
            } else if (row.matches()) {
                report.row(row.group(1), row.group(2), row.group(3), row.group(4));
            } else if (sentence.matches()) {
                report.sentence(sentence.group(1), sentence.group(2).equals("gain"), sentence.group(3));
            }
        });
    }

    private void note(boolean isGain, Access access) {
        if (isWide) {
            (isGain ? decision.gains : decision.taken).add(access);
        } else if (time.isEmpty()
                || halves.contains(List.of(isGain, access, time.equals(AFTER_TRIAL) ? DURING_TRIAL : AFTER_TRIAL))) {
            (isGain ? decision.granted : decision.losses).add(access);
        } else {
            halves.add(List.of(isGain, access, time));
        }
    }

    private void change(boolean before, boolean after, Access access) {
        if (before != after) {
            note(after, access);
        }
    }

    private void row(String kind, String subject, String before, String after) {
        switch (kind) {
            case "member" -> names.devices(subject).forEach(device -> member(device, before, after));
            case "guest" -> names.guests(subject).forEach(device -> guest(device, before, after));
            case "role" -> names.devices(subject).forEach(device -> role(device, before, after));
            case "tags" -> names.places(subject).forEach(place -> tags(place, before, after));
            case "invite" ->
                names.invited(subject)
                        .forEach(device -> change(before.equals("open"), after.equals("open"), Access.key(device)));
            case "access" -> access(subject, before, after);
            case "name" -> holder(before, after, Access.FREE_NAME);
            case "dns" -> holder(before, after, Access.PUBLIC_QUERIES);
            default -> {}
        }
    }

    private void member(String device, String before, String after) {
        change(!before.equals("out"), !after.equals("out"), Access.key(device));
        change(!before.equals("out"), !after.equals("out"), Access.place(names.placeOf(device)));
        if (before.equals("out")) {
            tags(names.placeOf(device), "", after);
        }
    }

    private void guest(String device, String before, String after) {
        String place = names.placeOf(device);
        change(before.startsWith("valid"), after.startsWith("valid"), Access.place(place));
        if (after.startsWith("valid")) {
            tags(place, before, after);
        }
        String key = names.guestKey(device);
        change(before.contains(key), after.contains(key), Access.key(device));
    }

    private void role(String device, String before, String after) {
        change(before.equals(Access.OWNER), after.equals(Access.OWNER), Access.role(device, Access.OWNER));
        List<String> inviting = List.of(Access.OWNER, Access.ADMIN);
        change(inviting.contains(before), inviting.contains(after), Access.role(device, Access.ADMIN));
    }

    private void tags(String place, String before, String after) {
        for (String tag : Cast.TAGS) {
            change(words(before).contains(tag), words(after).contains(tag), Access.tag(place, tag));
        }
    }

    static List<String> words(String text) {
        return List.of(text.split("[^\\w-]+", -1));
    }

    /** @param unclaimed what takes the place of a name or a domain that no owner has given */
    private void holder(String before, String after, Access unclaimed) {
        // A successor takes over from a member that is gone.
        if (!after.contains("gone") && !after.contains("successor")) {
            names.places(before).forEach(place -> note(false, new Access(place, unclaimed.what())));
        }
        names.places(after).forEach(place -> note(true, new Access(place, unclaimed.what())));
        change(before.equals("none"), after.equals("none"), unclaimed);
    }

    private void access(String pair, String before, String after) {
        int to = pair.lastIndexOf(" to ");
        if (to > 0) {
            String who = pair.substring(0, to);
            // Whoever is shown that all ports open has not asked to leave out one that a thief had opened before.
            Predicate<Integer> gained =
                    port -> covers(after, port) && (!covers(before, port) || (isWide && after.equals("all ports")));
            // The others are those that no row names, and rows without a change are not printed.
            who = isWide && who.equals("all others") ? EVERYBODY : who;
            ports(who, true, pair.substring(to), gained);
            ports(who, false, pair.substring(to), port -> covers(before, port) && !covers(after, port));
        }
    }

    private void sentence(String who, boolean isGain, String what) {
        Matcher ports = PORTS.matcher(what);
        if (ports.matches()) {
            ports(who, isGain, ports.group(1), port -> ports.group(2) == null || covers(ports.group(2), port));
        } else {
            for (MatchResult tag : TAG.matcher(what).results().toList()) {
                places(who).forEach(place -> note(isGain, Access.tag(place, tag.group(1))));
            }
        }
    }

    private void ports(String who, boolean isGain, String receivers, Predicate<Integer> changed) {
        accesses(who, receivers, changed).forEach(access -> note(isGain, access));
    }

    private Stream<Access> accesses(String who, String receivers, Predicate<Integer> ports) {
        return Cast.RECEIVERS.stream()
                // A range behind the router is not the router.
                .filter(receiver -> words(receivers.replaceAll("via \\S+", "")).contains(receiver)
                        || (isWide && receivers.endsWith(" more")))
                .flatMap(receiver -> Machines.PORTS.stream()
                        .filter(ports)
                        .flatMap(port -> places(who).stream().map(place -> Access.port(place, receiver, port))));
    }

    /** A list that ends in "and 3 more" may hide anybody, and promises only what it names. */
    private Collection<String> places(String who) {
        Set<String> named = names.places(who);
        boolean isCut = who.endsWith(" more");
        if (!who.startsWith(EVERYBODY)) {
            return isCut && isWide ? names.allPlaces() : named;
        }
        Stream<String> all = isWide ? names.allPlaces().stream() : isCut ? Stream.empty() : names.heldPlaces();
        return all.filter(place -> !named.contains(place)).collect(Collectors.toSet());
    }

    private static boolean covers(String ports, int port) {
        boolean isListed = RANGE.matcher(ports)
                .results()
                .anyMatch(range -> range.group(3) == null
                        && Integer.parseInt(range.group(1)) <= port
                        && port <= Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)));
        return ports.startsWith("all") != isListed;
    }
}
