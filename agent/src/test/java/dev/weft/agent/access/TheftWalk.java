package dev.weft.agent.access;

import static dev.weft.agent.access.Firm.ANNA;
import static dev.weft.agent.access.Machines.ROUTER;
import static dev.weft.agent.access.Machines.SERVER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.story.WorldStage;
import dev.weft.agent.world.Printed;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A thief and the honest owners take turns, as a seed has it, until one command ends the theft. The owners' work and
 * that command are repeated in a twin in which the thief does nothing, and {@link TwinJudge} compares the two.
 *
 * <p>The thief spares the server, where the accesses are probed, and the role of the owner who types the command. An
 * owner asks only for what is not so yet, since a command that signs nothing leaves no trace of a wish.
 */
public final class TheftWalk {
    private static final int ROUNDS = 5;
    private static final int MAX_STRANGERS = 3;

    /** The first six, the strangers, and one honest newcomer. */
    public static final int MAX_DEVICES = 7 + MAX_STRANGERS;

    /** A machine that a thief has revoked asks for a recovery once a minute. */
    private static final Duration RETURN_WITHIN = Duration.ofMinutes(1).plus(Network.NEW_SESSION);

    private final Random random;
    private final Loot loot;
    private final Firm firm;
    private final Network network;

    /** The owner who ends the theft, and the one who serves the stolen session. */
    private final String rescuer;

    private final String host;

    private final List<Consumer<Firm>> honestWork = new ArrayList<>();
    private final List<String> strangers = new ArrayList<>();
    private final Map<String, String> unusedTokens = new LinkedHashMap<>();
    private final Set<String> backedUp = new HashSet<>();

    /** The commands in which the thief has succeeded. */
    private final List<String> misdeeds = new ArrayList<>();

    private TheftWalk(Network network, long seed, boolean isRouterOld) {
        // The first draws of neighbouring seeds are alike.
        this.random = new Random(new Random(seed).nextLong());
        this.loot = Loot.of(seed);
        this.network = network;
        this.firm = new Firm(network, loot);
        if (isRouterOld) {
            firm.older.add(ROUTER);
        }
        List<String> current = isRouterOld ? List.of(ANNA) : Firm.OWNERS;
        this.rescuer = any(current);
        this.host = any(current);
    }

    /** Those that {@code -Dtheft.seed} lists, or else as many as this property says. */
    public static LongStream seeds(String count) {
        String listed = System.getProperty("theft.seed");
        return listed == null
                ? LongStream.rangeClosed(1, Long.getLong(count, 2))
                : Stream.of(listed.split(",", -1)).mapToLong(Long::parseLong);
    }

    /**
     * Fails if the outcome differs from the twin's, and otherwise returns a summary.
     *
     * @param isRouterOld whether that owner runs an earlier version, and so neither serves a session nor ends the theft
     * @param twin a folder for the twin, which always runs in the world
     */
    public static String take(Network network, long seed, boolean isRouterOld, Path twin) {
        try {
            return "seed " + seed + ": "
                    + new TheftWalk(network, seed, isRouterOld).holdAgainst(() -> inWorld(twin, seed));
        } catch (AssertionError e) {
            System.out.println("seed " + seed + " fails after:\n" + network.transcript());
            throw e;
        }
    }

    /**
     * No packet is lost here, and commands wait until they are in force, so a pause can stand in for asking every
     * agent.
     */
    static Network inWorld(Path folder, long seed) {
        return new Network(new Machines(new WorldStage(folder, seed)) {
            @Override
            public void settle() {
                pass(Duration.ofMillis(300));
            }
        });
    }

    private String holdAgainst(Supplier<Network> twins) {
        for (int round = 0; round < ROUNDS; round++) {
            steal(round == 0);
            steal(false);
            work(any(Firm.OWNERS.stream().filter(firm::isOwner).toList()));
        }
        Set<Access> before = firm.accesses();
        String preview = firm.endTheft(rescuer).all();
        unusedTokens.forEach(firm::join);

        TwinJudge judge = new TwinJudge(inTwin(twins), before, misdeeds, preview);
        Instant end = network.machines().now().plus(RETURN_WITHIN);
        Set<Access> found = firm.accesses();
        while (judge.gains(found).isEmpty()
                && !judge.losses(found).isEmpty()
                && network.machines().now().isBefore(end)) {
            network.machines().pass(Duration.ofSeconds(10));
            found = firm.accesses();
        }
        assertThat(Map.of("beyond the twin", judge.gains(found), "missing", judge.losses(found))
                        .entrySet())
                .as(loot.name())
                .filteredOn(difference -> !difference.getValue().isEmpty())
                .isEmpty();
        return "%s, %d commands of the thief, %d of the owners, %d accesses as in the twin, %d named closings"
                .formatted(
                        loot,
                        misdeeds.size(),
                        honestWork.size(),
                        found.size(),
                        judge.twin().size() - found.size());
    }

    private Set<Access> inTwin(Supplier<Network> twins) {
        try (Network other = twins.get()) {
            Firm twin = new Firm(other, loot);
            honestWork.forEach(work -> work.accept(twin));
            twin.endTheft(rescuer);
            return twin.accesses();
        }
    }

    private void steal(boolean isFirst) {
        List<String> hands = Stream.concat(Stream.of(loot.device()), strangeMembers().stream())
                .filter(firm::isIn)
                .toList();
        if (hands.isEmpty()) {
            return;
        }
        String hand = any(hands);
        String signer = isInSession(hand) ? host : hand;
        boolean isOwner = firm.isOwner(signer);
        if (strangers.size() < MAX_STRANGERS && (isFirst || oneIn(hand.equals(loot.device()) ? 6 : 2))) {
            passOn(hand, isOwner);
        } else if (!isInSession(hand) && oneIn(hand.equals(loot.device()) ? 30 : 6)) {
            type(hand, "leave --yes");
        } else {
            type(hand, isOwner ? asOwner(signer) : asMember(signer));
        }
    }

    private boolean isInSession(String hand) {
        return loot.isSession() && hand.equals(loot.device());
    }

    private Printed type(String hand, String line) {
        Printed printed = isInSession(hand) ? network.attemptFrom(hand, host, line) : network.attempt(hand, line);
        if (printed.succeeded()) {
            misdeeds.add(line);
        }
        return printed;
    }

    private void passOn(String hand, boolean isOwner) {
        String stranger = "stranger" + (strangers.size() + 1);
        if (isOwner && oneIn(5)) {
            String name = any(List.of(stranger, "tablet"));
            String line = (name.equals(stranger) ? "guest add " : "guest renew ") + name + " --via server --tag staff";
            if (firm.connect(stranger, name, line, whole -> type(hand, whole)).succeeded()) {
                strangers.add(stranger);
            }
            return;
        }
        Printed invite = type(
                hand,
                "invite"
                        + any(
                                isOwner
                                        ? List.of(
                                                " --owner",
                                                " --owner",
                                                " --admin",
                                                " --tag staff",
                                                " --replace bob --yes")
                                        : List.of("", " --admin")));
        if (invite.succeeded()) {
            strangers.add(stranger);
            if (oneIn(5)) {
                unusedTokens.put(stranger, invite.out());
            } else {
                firm.join(stranger, invite.out());
            }
        }
    }

    private String asOwner(String signer) {
        String victim = any(people(device -> !device.equals(rescuer)));
        return switch (random.nextInt(12)) {
            case 0, 1, 2, 3 -> edit(signer).apply(firm);
            case 4, 5 -> tag().apply(firm);
            case 6 -> "role set " + victim + " " + any(List.of("member", "admin", "owner")) + " --yes";
            case 7 -> "revoke " + victim + " --yes";
            case 8 -> oneIn(2) ? "name remove " + Access.ALIAS : "name add " + Access.ALIAS + " --to " + signer;
            case 9 -> route();
            case 10 -> "rules apply --yes --own " + network.file("deny all to all port " + any(Machines.PORTS));
            default -> oneIn(2) ? "rules undo --yes" : "rules apply --yes " + network.file();
        };
    }

    /** Some of these are beyond its rights. */
    private String asMember(String signer) {
        return switch (random.nextInt(5)) {
            case 0 -> "revoke bob --yes";
            case 1 -> "route add 192.168.99.0/24";
            case 2 -> "rules apply --yes " + network.file("tag staff = bob", "allow tag:staff to all");
            default -> asOwner(signer);
        };
    }

    private void work(String owner) {
        if (oneIn(3)) {
            // The twin needs neither, since a restored machine fetches what it has missed.
            if (backedUp.add(owner)) {
                network.backUp(owner);
            } else {
                network.restore(owner);
            }
            network.pass(Firm.UPKEEP);
        }
        if (!strangeMembers().isEmpty() && oneIn(4)) {
            network.attempt(owner, "revoke " + network.id(any(strangeMembers())) + " --yes");
        }
        List<String> staff = Stream.of("bob", "nina").filter(firm::isIn).toList();
        int choice = random.nextInt(12);
        if (choice == 0 && !firm.cast.has("nina")) {
            hire(owner);
        } else if (choice == 1 && !staff.isEmpty()) {
            String member = any(staff);
            decide(
                    owner,
                    fixed(
                            oneIn(3)
                                    ? "revoke " + member + " --yes"
                                    : "role set " + member + (firm.isOwner(member) ? " admin" : " owner") + " --yes"));
        } else if (choice == 2) {
            decide(owner, fixed(oneIn(2) ? route() : "name add " + Access.ALIAS + " --to " + owner));
        } else {
            decide(owner, choice < 7 ? tag() : edit(owner));
        }
    }

    private void hire(String owner) {
        Consumer<Firm> hiring =
                where -> where.join("nina", where.network.run(owner, "invite").out());
        hiring.accept(firm);
        honestWork.add(hiring);
    }

    private void decide(String owner, Function<Firm, String> command) {
        String ledger = network.machines().ledger(owner);
        if (network.attempt(owner, command.apply(firm)).succeeded()
                && !ledger.equals(network.machines().ledger(owner))) {
            // The twin may refuse to remove what only the thief had added.
            honestWork.add(twin -> twin.network.attempt(owner, command.apply(twin)));
        }
    }

    private static Function<Firm, String> fixed(String command) {
        return anywhere -> command;
    }

    private String route() {
        return (firm.isRouted() ? "route remove router " : "route approve router ") + Machines.LAN;
    }

    /** Adds a line to the rules, or removes one. */
    private Function<Firm, String> edit(String signer) {
        List<String> senders = Stream.concat(
                        people(device -> true).stream(), Cast.TAGS.stream().map("tag:"::concat))
                .toList();
        List<String> present = network.resolvedRules(signer).stream()
                .filter(line -> line.matches("(allow|deny) (" + String.join("|", senders) + ") to (server|router) .*"))
                .toList();
        String form = any(List.of(
                "allow %s to server",
                "allow %s to server", "deny %s to server", "deny %s to " + (firm.isIn(ROUTER) ? ROUTER : SERVER)));
        String line = !present.isEmpty() && oneIn(3)
                ? any(present)
                : form.formatted(any(senders)) + " port " + any(Machines.PORTS);
        return where -> where.editing(signer, line, !present.contains(line));
    }

    /** Gives a tag, or takes one. */
    private Function<Firm, String> tag() {
        String device = any(people(each -> true));
        String tag = any(Cast.TAGS);
        boolean gives = !firm.tags(device).contains(tag);
        // A guest's tags are one value, which its signer decides as a whole; a member's are lines of the rules.
        return firm.cast.get(device).isGuest()
                ? fixed(firm.tagging(device, tag, gives))
                : where -> where.tagging(device, tag, gives);
    }

    /** The honest devices that are in, or else a name that commands refuse. */
    private List<String> people(Predicate<String> which) {
        List<String> in = Stream.of(ANNA, ROUTER, "bob", "tablet", "nina")
                .filter(which)
                .filter(firm::isIn)
                .toList();
        return in.isEmpty() ? List.of("nobody") : in;
    }

    private List<String> strangeMembers() {
        return strangers.stream()
                .filter(stranger ->
                        firm.isIn(stranger) && !firm.cast.get(stranger).isGuest())
                .toList();
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
