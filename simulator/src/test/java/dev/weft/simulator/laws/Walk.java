package dev.weft.simulator.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.plan.GuestPlan;
import dev.weft.controlplane.ledger.plan.Limit;
import dev.weft.controlplane.ledger.plan.Plan;
import dev.weft.controlplane.ledger.plan.RoutePlan;
import dev.weft.controlplane.ledger.trust.Limits;
import dev.weft.controlplane.ledger.trust.PublishedFacts;
import dev.weft.controlplane.ledger.trust.Statement;
import dev.weft.controlplane.nodeplane.step.RetentionConfig;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.NameException;
import dev.weft.controlplane.rules.ReservedNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One seeded history of a network with three owners and tiny limits. {@link World} checks laws 1 and 2 along the way.
 * Law 4 is checked at each change, and {@link EndJudge} checks law 3 once everybody has heard everything.
 */
final class Walk {
    static final Topic<String> NAMES = new Topic<>(
            ReservedNames.TOPIC,
            true,
            address -> Map.of(ReservedNames.ADDRESSES, address),
            (key, fields) -> Topic.required(fields, ReservedNames.ADDRESSES));

    static final String NOT_JUDGED = "walks whose end is beyond the laws";

    private static final int STEPS = 70;
    private static final int MAX_MACHINES = 12;
    private static final int MAX_REPEATS = 60;

    private final long seed;
    private final Random random;
    private final Limits limits;
    private final World world;
    private final Deeds deeds;
    private final List<Move> moves = new ArrayList<>();
    private final List<InviteToken> tokens = new ArrayList<>();

    private final Map<NodeId, Integer> sides = new HashMap<>();
    private final Map<NodeId, Backup> backups = new HashMap<>();
    private final Map<NodeId, Integer> restores = new HashMap<>();
    /** The keys of the facts that an agent before version 0.5 has stated. Law 3 does not bind it. */
    private final Set<String> oldKeys = new HashSet<>();

    private long lastLongWait;

    private record Move(int weight, Consumer<Machine> action) {}

    private record Backup(List<Entry> entries, Deeds.Knowledge knowledge) {}

    Walk(long seed, Map<String, Integer> counts) {
        this.seed = seed;
        random = new Random(new SplittableRandom(seed).nextLong());
        limits = drawLimits();
        long retentionMillis = pick(List.of(0L, 120_000L, Duration.ofDays(7).toMillis()));
        world = new World(random, limits, new RetentionConfig(between(2, 20), retentionMillis, 1), counts);
        deeds = world.deeds;
        world.story.add(limits + " " + world.setting.retention());
        allow(10, this::changeGuest);
        allow(6, this::changeName);
        allow(5, this::changeRoute);
        allow(6, this::signRules);
        allow(4, this::invite);
        allow(4, this::join);
        allow(2, this::withdraw);
        allow(5, this::setRole);
        allow(2, this::quarrel);
        allow(2, this::revoke);
        allow(1, this::replace);
        allow(1, this::recover);
        allow(1, this::visit);
        allow(1, this::leave);
        allow(1, this::stateAsOlderAgent);
        allow(10, this::keepHouse);
        allow(4, any -> split());
        allow(2, any -> heal());
        allow(4, machine -> world.pull(machine, pick(world.machines), between(1, 12)));
        allow(3, this::backUp);
        allow(3, this::restore);
        allow(1, this::restart);
        allow(1, any -> waitLong());
        allow(2, machine -> pushALimit(machine, random.nextInt(6)));
    }

    private Limits drawLimits() {
        boolean hasFewEntries = seed % 8 == 7;

        return new Limits(
                between(8, 12),
                between(4, 6),
                between(6, 16),
                pick(List.of(8, 30, 100)),
                between(2, 4),
                between(3, 9),
                between(8, 24),
                hasFewEntries ? between(130, 160) : 25_000);
    }

    /** Each seed leaves out some moves and favours others, which reaches deeper than one mixture for all. */
    private void allow(int weight, Consumer<Machine> action) {
        moves.add(new Move(weight * pick(List.of(0, 1, 1, 1, 3)), action));
    }

    /** The steps, to read when a law is broken. */
    List<String> story() {
        return world.story;
    }

    void run() {
        takeSteps();
        new EndJudge(world, running(), oldKeys, lastLongWait).check(this::pick);
    }

    private void takeSteps() {
        Machine founder = world.machines.get(0);
        for (Role role : List.of(Role.OWNER, Role.OWNER, Role.ADMIN)) {
            issue(founder, () -> founder.inviter.issue(Duration.ofDays(1), role, null, Plan.of(List.of())));
            join(founder, tokens.remove(0));
        }
        signRules(founder);
        heal();
        world.machines.forEach(this::backUp);
        if (seed % 16 < 8) {
            // The seeds take turns, so that a few of them reach every limit.
            pushALimit(founder, (int) (seed % 8 % 6));
        }
        List<Consumer<Machine>> lots = moves.stream()
                .flatMap(move -> Collections.nCopies(move.weight(), move.action()).stream())
                .toList();
        for (int step = 0; step < STEPS && !running().isEmpty(); step++) {
            world.pass(Duration.ofSeconds(between(2, 40)));
            List<Machine> owners = running().stream().filter(Machine::isOwner).toList();
            Machine machine = pick(owners.isEmpty() || random.nextInt(5) == 0 ? running() : owners);
            pick(lots).accept(machine);
            if (random.nextInt(3) > 0) {
                spread(machine.id);
            }
        }
        if (seed % 8 == 1) {
            rollBackAgainAndAgain();
        }
        heal();
        if (running().stream().anyMatch(world::holdsAFullFeed)) {
            // An agent prunes by itself, and then has room again for what the author has room for.
            running().forEach(machine -> world.keepHouse(machine, machine::retain));
            heal();
        }
    }

    // Decisions

    private void changeGuest(Machine machine) {
        String name = "phone" + random.nextInt(2);
        View view = machine.ledger.view();
        GuestPlan plan = new GuestPlan(view, machine.id, world.now() / 1_000);
        Optional<Guest> before = view.facts().of(Guest.TOPIC).stream()
                .map(Fact::value)
                .filter(guest -> guest.name().equals(name))
                .findFirst();
        GuestPlan.Request request = new GuestPlan.Request(
                Machine.CRYPTO.agreementPublicKey(PrivateKey32.random(random)).toString(),
                null,
                86_400L * between(1, 30),
                null,
                null);
        attempt(machine, () -> {
            if (before.isEmpty()) {
                state(machine, Guest.TOPIC, name, plan.added(name, request));
                return;
            }
            Guest old = before.get();
            List<TrustChange> changes = switch (random.nextInt(6)) {
                case 0 -> plan.remove(name);
                case 1 -> plan.changes(old, plan.renewed(old, request), request.tags() != null);
                case 2 -> plan.set(name, null, pick(List.of(List.of(), List.of("a"), List.of("a", "b"))));
                case 3 ->
                    plan.changes(
                            old,
                            new Guest(
                                    name,
                                    old.key(),
                                    old.number(),
                                    old.gateway(),
                                    old.expires(),
                                    old.tags(),
                                    !old.exit(),
                                    old.firstKey()),
                            false);
                default -> plan.set(name, 86_400L * random.nextInt(30), null);
            };
            stateAll(machine, changes);
        });
    }

    private void changeName(Machine machine) {
        String address = random.nextInt(3) == 0 ? null : "10.0.0." + between(1, 3);
        attempt(machine, () -> state(machine, NAMES, "host" + random.nextInt(3), address));
    }

    private void changeRoute(Machine machine) {
        RoutePlan plan = new RoutePlan(machine.ledger.view(), machine.id);
        List<OfferedRoute> routes = OfferedRoute.in(machine.ledger.view());
        attempt(machine, () -> {
            if (routes.isEmpty() || random.nextInt(3) == 0) {
                stateAll(machine, plan.offer("10." + between(1, 2) + ".0.0/16", null, random.nextBoolean(), false));
            } else {
                OfferedRoute route = pick(routes);
                String router = route.router().toString();
                stateAll(
                        machine,
                        random.nextBoolean()
                                ? plan.approve(router, route.offer().key())
                                : plan.remove(router, route.offer().key()));
            }
        });
    }

    private void stateAll(Machine machine, List<TrustChange> changes) {
        for (TrustChange change : changes) {
            if (change instanceof TrustChange.State<?> fact) {
                state(machine, fact);
            }
        }
    }

    private <T> void state(Machine machine, Topic<T> topic, String key, @Nullable T value) {
        state(machine, new TrustChange.State<>(topic, key, value));
    }

    private <T> void state(Machine machine, TrustChange.State<T> change) {
        Topic<T> topic = change.topic();
        Outcome.Slot slot = new Outcome.Slot(topic.name(), change.key(), topic.byOwners() ? null : machine.id);
        Map<String, String> fields =
                change.value() == null ? Map.of() : topic.writer().apply(change.value());
        Outcome after = decide(machine, change, new Deeds.Stating(slot, fields));
        boolean isBeyondOwnLimit = !topic.byOwners() && Limit.OWN_FACTS.used(machine.ledger) > limits.ownFacts();
        if (!isBeyondOwnLimit) {
            assertThat(after.facts().getOrDefault(slot, Map.of()))
                    .as("law 4: the fact that %s has signed", machine)
                    .isEqualTo(fields);
        }
    }

    private void stateAsOlderAgent(Machine machine) {
        if (machine.isOwner() && Limit.ENTRIES.hasRoom(machine.ledger)) {
            oldKeys.add("host0");
            long version =
                    machine
                            .ledger
                            .facts()
                            .history(new PublishedFacts.Slot(NAMES.name(), "host0", null))
                            .statements()
                            .stream()
                            .mapToLong(statement -> statement.stated().version())
                            .max()
                            .orElse(0);
            Map<String, String> fields =
                    random.nextBoolean() ? Map.of() : NAMES.writer().apply("10.0.0.9");
            world.write(
                    machine,
                    () -> machine.commit(Plan.of(
                            List.of(new Stated(NAMES.name(), true, "host0", version + 1, new TreeMap<>(fields))))));
        }
    }

    private void signRules(Machine machine) {
        boolean isOwn = !machine.isOwner() || (machine != world.machines.get(0) && random.nextInt(5) == 0);
        StringBuilder text = new StringBuilder("# " + (isOwn ? "own " : "network ") + world.story.size()
                + "\ndeny all to all port " + between(1, 999));
        // Noise does not compress, so that the text takes several entries.
        for (int line = random.nextInt(4) == 0 ? between(40, 70) : 0; line > 0; line--) {
            text.append("\n# ").append(Long.toHexString(random.nextLong())).append(Long.toHexString(random.nextLong()));
        }
        long trialMillis = random.nextInt(8) == 0 ? 60_000 : 0;
        TrustChange change = new TrustChange.SignRules(text.toString(), trialMillis, isOwn);
        Outcome.Rules rules = new Outcome.Rules(isOwn ? machine.id : world.machines.get(0).id, text.toString(), 0);
        attempt(machine, () -> {
            if (trialMillis > 0) {
                world.sign(machine, change);
            } else {
                Outcome after = decide(machine, change, new Deeds.Ruling(rules));
                assertThat(after.permanentRules())
                        .as("law 4: the rules that %s has signed", machine)
                        .filteredOn(each -> each.author().equals(rules.author()))
                        .containsExactly(rules);
            }
        });
    }

    private void setRole(Machine machine) {
        setRole(machine, other(machine), pick(List.of(Role.OWNER, Role.OWNER, Role.ADMIN, Role.MEMBER)));
    }

    private boolean setRole(Machine machine, NodeId target, Role role) {
        return attempt(machine, () -> {
            Outcome before = Outcome.of(machine.ledger);
            TrustChange change = new TrustChange.SetRole(target, role);
            Plan plan = machine.plan(change);
            boolean isComplete = plan.events().stream()
                    .noneMatch(event ->
                            event instanceof RoleSet set && set.upheld().size() >= limits.upheld());

            Outcome after = decide(machine, change, plan, new Deeds.Setting(target, role, isComplete));
            Map<NodeId, Role> roles = new TreeMap<>(before.roles());
            roles.computeIfPresent(target, (same, old) -> role);

            Map<Outcome.Slot, Map<String, String>> facts = new HashMap<>(before.facts());
            Stream.concat(before.facts().keySet().stream(), after.facts().keySet().stream())
                    // A newcomer whose place is not free is in no view, and comes and goes with its inviter's right.
                    .filter(slot -> slot.member() != null && !roles.containsKey(slot.member()))
                    .forEach(slot ->
                            facts.compute(slot, (same, former) -> after.facts().get(slot)));
            assertThat(after.inForce()
                            .differencesFrom(
                                    new Outcome(Map.of(), roles, after.owners(), before.permanentRules(), facts)))
                    .as("law 4: what the change of role by %s has not done, or has done besides", machine)
                    .isEmpty();
        });
    }

    /** One owner closes something, while another that has not heard of it changes the same thing several times. */
    private void quarrel(Machine closer) {
        List<Machine> owners = others(closer).stream().filter(Machine::isOwner).toList();
        if (owners.isEmpty()) {
            return;
        }
        Machine editor = pick(owners);
        NodeId target = pick(others(closer)).id;
        if (random.nextBoolean()) {
            setRole(closer, target, Role.OWNER);
            world.pull(editor, closer);
            setRole(closer, target, pick(List.of(Role.ADMIN, Role.MEMBER)));
            setRole(editor, target, pick(List.of(Role.ADMIN, Role.MEMBER)));
            setRole(editor, target, Role.OWNER);
        } else {
            attempt(closer, () -> state(closer, NAMES, "host1", null));
            attempt(editor, () -> state(editor, NAMES, "host1", "10.0.0.4"));
            attempt(editor, () -> state(editor, NAMES, "host1", "10.0.0.5"));
        }
    }

    private void revoke(Machine machine) {
        TrustChange.Revoke change = revocation(machine);
        attempt(machine, () -> oust(machine, change, machine.plan(change)));
    }

    private TrustChange.Revoke revocation(Machine machine) {
        NodeId target = other(machine);
        long head = machine.ledger.feeds().headSequence(target);
        OptionalLong cut =
                random.nextBoolean() ? OptionalLong.empty() : OptionalLong.of(Math.max(1, head - random.nextInt(12)));
        return new TrustChange.Revoke(target, cut, Readmissions.NONE);
    }

    private void oust(Machine machine, TrustChange.Revoke change, Plan plan) {
        Outcome before = Outcome.of(machine.ledger);
        Map<NodeId, NodeId> successors = machine.ledger.view().successors();
        long signedFrom = machine.ledger.feeds().head(machine.id).orElseThrow().time() + 1;
        Outcome after = decide(
                machine,
                change,
                plan,
                new Deeds.Ousting(change.member(), change.cut().isPresent(), false));
        // Where a fact allowed no more at the cut, the thief has closed nothing, and must not block an honest edit.
        deeds.excuse(deed -> deeds.of(machine.id).sure().get(deed.number)
                && deed.wish instanceof Deeds.Stating fact
                && Outcome.allowsNoMore(after.facts().getOrDefault(fact.slot(), Map.of()), fact.fields())
                && statements(machine, fact.slot())
                        .allMatch(entry -> change.cut().isPresent()
                                && entry.time() < signedFrom
                                && !deed.entries.contains(entry)));
        if (!successors.equals(machine.ledger.view().successors())) {
            // It has freed the place that a newcomer was waiting for.
            return;
        }
        assertThat(after.moreOpenThan(before, before))
                .as("law 3: what the revocation by %s has opened", machine)
                .isEmpty();
    }

    private static Stream<Entry> statements(Machine machine, Outcome.Slot slot) {
        return machine
                .ledger
                .facts()
                .history(new PublishedFacts.Slot(slot.topic(), slot.key(), slot.member()))
                .statements()
                .stream()
                .map(Statement::entry);
    }

    private void replace(Machine machine) {
        TrustChange.Revoke change = revocation(machine);
        Role role = pick(List.of(Role.values()));
        attempt(machine, () -> {
            oust(machine, change, machine.plan(new TrustChange.Replace(change)));
            issue(machine, () -> machine.inviter.issue(Duration.ofDays(1), role, change.member(), Plan.of(List.of())));
            join(machine, tokens.get(tokens.size() - 1));
        });
    }

    private void recover(Machine any) {
        Machine heir = pick(running());
        NodeId lost = other(heir);
        Long cut = random.nextBoolean()
                ? null
                : Long.valueOf(Math.max(1, heir.ledger.feeds().heldSequence(lost) - random.nextInt(12)));
        attempt(heir, () -> {
            TrustChange change = new TrustChange.Recover(world.phrase, List.of(new Governance.Loss(lost, cut, null)));
            Plan plan = heir.plan(change);
            if (plan.events().stream().anyMatch(Event.AccessRules.class::isInstance)) {
                // The heir signs the rules that it knows again, without the changes that the recovery voids.
                deeds.excuse(deed -> deed.wish instanceof Deeds.Ruling ruling
                        && ruling.rules().text().startsWith("# network")
                        && deeds.of(heir.id).possible().get(deed.number));
            }
            decide(heir, change, plan, new Deeds.Ousting(lost, cut != null, true));
            deeds.add(heir.id, new Deeds.Setting(heir.id, Role.OWNER, true), List.of());
        });
    }

    private boolean invite(Machine machine) {
        int kind = random.nextInt(6);
        Duration validity = Duration.ofHours(between(1, 48));
        JoinTerms terms = kind == 0 ? new JoinTerms(List.of("a"), 0) : JoinTerms.NONE;
        return attempt(
                machine,
                () -> issue(
                        machine,
                        () -> kind == 1
                                ? machine.inviter.issue(validity, Role.OWNER, null, Plan.of(List.of()))
                                : machine.inviter.issue(new InviteRequest(validity, between(1, 2), kind == 2, terms))));
    }

    private void issue(Machine machine, Supplier<InviteToken> issuing) {
        world.write(machine, () -> tokens.add(issuing.get()));
    }

    private void join(Machine host) {
        if (!tokens.isEmpty()) {
            join(host, pick(tokens));
        }
    }

    private Optional<Machine> join(Machine host, InviteToken token) {
        if (token.invite().expiresAtMillis() < world.now()
                || world.machines.size() >= Math.min(MAX_MACHINES, limits.members() - 1)) {
            return Optional.empty();
        }
        world.pass(Duration.ofSeconds(1));
        Machine newcomer = world.join(token, host);
        sides.put(newcomer.id, side(host));
        return Optional.of(newcomer);
    }

    /** An ephemeral machine comes and goes, and is forgotten. */
    private void visit(Machine machine) {
        InviteRequest request =
                new InviteRequest(Duration.ofHours(1), between(1, 2), false, new JoinTerms(List.of(), 60));
        attempt(machine, () -> {
            issue(machine, () -> machine.inviter.issue(request));
            join(machine, tokens.get(tokens.size() - 1))
                    .filter(Machine::isRunning)
                    .ifPresent(visitor -> {
                        world.sign(visitor, new TrustChange.Leave());
                        world.pull(machine, visitor);
                    });
        });
        for (int check = 0; check < 8 && machine.isRunning(); check++) {
            world.pass(Duration.ofSeconds(10));
            if (machine.ledger.tombstones().lapsed().isEmpty()) {
                world.keepHouse(machine, machine::sweep);
            } else {
                // Signing a void list again takes back the uses of invites that were free meanwhile.
                world.write(machine, machine::sweep);
            }
        }
    }

    private void leave(Machine machine) {
        if (running().size() > 4) {
            world.story.add(machine + " leaves");
            world.sign(machine, new TrustChange.Leave());
        }
    }

    private void withdraw(Machine machine) {
        if (!tokens.isEmpty()) {
            withdraw(machine, pick(tokens).invite());
        }
    }

    private void withdraw(Machine machine, Invite invite) {
        Set<NodeId> staying = Set.copyOf(machine.ledger.trust().invitees(invite.inviteKey()));
        attempt(
                machine,
                () -> decide(machine, new TrustChange.Withdraw(invite.name()), new Deeds.Withdrawing(invite, staying)));
    }

    private Outcome decide(Machine machine, TrustChange change, Deeds.Wish wish) {
        return decide(machine, change, machine.plan(change), wish);
    }

    /** Law 4: what is not refused has its effect. */
    private Outcome decide(Machine machine, TrustChange change, Plan plan, Deeds.Wish wish) {
        world.story.add(machine + ": " + wish
                + (change instanceof TrustChange.Revoke revocation ? " " + revocation.cut() : ""));
        Map<Limit, Integer> allowed = new EnumMap<>(Limit.class);
        if (change instanceof TrustChange.SetRole) {
            Stream.of(Limit.OWNERS, Limit.REMOVALS)
                    .forEach(limit -> allowed.put(limit, Math.max(limit.most(limits), limit.used(machine.ledger))));
        }
        List<Entry> written = world.write(machine, () -> machine.commit(plan));
        allowed.forEach((limit, most) -> assertThat(limit.used(machine.ledger))
                .as("law 4: %s has signed beyond the limit %s", machine, limit)
                .isLessThanOrEqualTo(most));
        Outcome after = Outcome.of(machine.ledger);
        assertThat(Deeds.respects(after, wish, machine.ledger))
                .as("law 4: %s has signed %s to no effect", machine, wish)
                .isTrue();
        // For a member that is out already, the command signs a ban at most.
        if (written.stream()
                .anyMatch(entry -> !(wish instanceof Deeds.Ousting) || world.event(entry) instanceof Event.Revoked)) {
            deeds.add(machine.id, wish, written);
        }
        world.upkeep(machine);
        return after;
    }

    // Limits

    /** Returns whether the action was not refused. Law 4: a refusal for want of room was announced by a warning. */
    private boolean attempt(Machine machine, Runnable action) {
        if (!machine.isRunning()) {
            return false;
        }
        try {
            action.run();
            return true;
        } catch (ControlPlaneException | NameException refusal) {
            String message = String.valueOf(refusal.getMessage());
            world.story.add(machine + " is refused: " + message);
            assertThat(message).as("law 4: a refusal that no waiting ends").doesNotContain("try again later");
            assertThat(message)
                    .as("law 4: a refusal only once the feed is full")
                    .doesNotContain("as members accept");
            for (Limit limit : Limit.values()) {
                if (message.equals(limit.refusal(machine.ledger).getMessage())) {
                    reached(machine, limit);
                }
            }
            return false;
        }
    }

    private void reached(Machine machine, Limit limit) {
        world.count("limit: " + limit);
        String refusal = String.valueOf(limit.refusal(machine.ledger).getMessage());
        String wayOut = refusal.substring(refusal.indexOf("was signed. ") + "was signed. ".length());
        // A promotion can put several void removals into force, and so leap over the warning.
        boolean isLeap = limit == Limit.REMOVALS && limit.used(machine.ledger) < limit.most(limits) - 1;
        if (machine.isOwner() && !isLeap) {
            assertThat(Limit.warnings(machine.ledger))
                    .as("law 4: the warnings of %s at the limit %s", machine, limit)
                    .anyMatch(warning ->
                            warning.contains("at most " + limit.most(limits) + " ") && warning.endsWith(wayOut));
        }
    }

    /** Repeats one kind of change until it is refused. */
    private void pushALimit(Machine machine, int wanted) {
        int kind = limits.entriesPerAuthor() < Limits.DEFAULT.entriesPerAuthor() ? 6 : wanted;
        NodeId target = other(machine);
        boolean goesOn = true;
        for (int round = 0; goesOn && round < (kind == 6 ? 3 : 1) * MAX_REPEATS; round++) {
            int number = round;
            world.pass(Duration.ofSeconds(2));
            goesOn = switch (kind) {
                case 0 -> signOwnRules(round);
                case 1 -> attempt(machine, () -> state(machine, NAMES, "host" + number, "10.0.0.1"));
                case 2 ->
                    attempt(
                            machine,
                            () -> state(machine, Offer.OFFERED, "10." + (number + 1) + ".0.0/16", offer(number + 1)));
                case 3 ->
                    setRole(machine, target, round % 2 == 0 ? Role.OWNER : Role.ADMIN)
                            && round <= 2 * limits.removals() + 2;
                case 4 ->
                    invite(machine)
                            && join(machine, tokens.get(tokens.size() - 1)).isPresent();
                case 5 -> joinAndPromote(machine);
                default -> inviteAndWithdraw(machine);
            };
        }
    }

    /** A plain member changes its rules again and again. */
    private boolean signOwnRules(int round) {
        Machine founder = world.machines.get(0);
        if (round == 0) {
            attempt(founder, () -> {
                issue(founder, () -> founder.inviter.issue(new InviteRequest(Duration.ofHours(1), 1, false)));
                join(founder, tokens.getLast());
            });
        }
        Machine member = world.machines.getLast();
        String text = "# own " + world.story.size() + "\ndeny all to all port " + (round + 1);
        return attempt(
                member,
                () -> decide(
                        member,
                        new TrustChange.SignRules(text, 0, true),
                        new Deeds.Ruling(new Outcome.Rules(member.id, text, 0))));
    }

    private static Offer offer(int number) {
        IpPrefix range = Ranges.parse("10." + number + ".0.0/16");
        return new Offer(range, range, true);
    }

    private boolean joinAndPromote(Machine machine) {
        InviteRequest request = new InviteRequest(Duration.ofHours(1), 1, false);
        return attempt(machine, () -> issue(machine, () -> machine.inviter.issue(request)))
                && join(machine, tokens.get(tokens.size() - 1))
                        .filter(newcomer -> setRole(machine, newcomer.id, Role.OWNER))
                        .isPresent();
    }

    private boolean inviteAndWithdraw(Machine machine) {
        InviteRequest request = new InviteRequest(Duration.ofHours(1), 1, false);
        boolean isIssued = attempt(machine, () -> issue(machine, () -> machine.inviter.issue(request)));
        if (isIssued) {
            withdraw(machine, tokens.remove(tokens.size() - 1).invite());
        }
        return isIssued;
    }

    /**
     * The disk of the founder, or else of the oldest member, is rolled back more often than its feed may fork. Each
     * time it starts before its link.
     */
    private void rollBackAgainAndAgain() {
        heal();
        if (running().size() < 2) {
            return;
        }
        Machine founder = running().get(0);
        NodeId id = founder.id;
        // After a tangle of removals, one that holds it for revoked does not count its forks, and passes them on.
        if (others(founder).stream()
                .anyMatch(other -> other.ledger.isFounded()
                        && other.ledger.trust().fate(id).isCut())) {
            return;
        }
        backUp(founder);
        boolean isRefused = false;
        for (int rollback = 0; rollback < 10 && !isRefused; rollback++) {
            founder = fromBackup(founder);
            world.write(founder, founder::announce);
            for (Machine other : others(founder)) {
                world.pull(other, founder);
                assertThat(other.ledger.feeds().isFullOfForks(founder.id))
                        .as("law 4: %s has expelled the founder for its rollbacks", other)
                        .isFalse();
            }
            world.settle(world.machines);
            isRefused = !founder.isRunning();
            if (!isRefused && !Limit.FORKS.hasRoom(founder.ledger)) {
                reached(founder, Limit.FORKS);
            }
        }
        // The way out that the warning names.
        founder = fromBackup(founder);
        for (Machine other : others(founder)) {
            world.pull(founder, other);
        }
        assertThat(founder.isRunning())
                .as("law 4: the founder is back once it starts with its link up")
                .isTrue();
    }

    // Machines and links

    private void keepHouse(Machine machine) {
        world.keepHouse(machine, machine::retain);
        if (random.nextInt(4) == 0) {
            world.checkNewcomer(machine);
        }
    }

    private void waitLong() {
        world.story.add("nine days pass");
        world.pass(Duration.ofDays(9));
        lastLongWait = world.now();
    }

    private void backUp(Machine machine) {
        world.story.add(machine + " is backed up");
        backups.put(
                machine.id,
                new Backup(machine.ledger.feeds().held(), deeds.of(machine.id).copy()));
    }

    /** It starts before its link is up, and stays cut off for a while. */
    private void restore(Machine old) {
        if (backups.containsKey(old.id) && restores.merge(old.id, 1, Integer::sum) <= 3) {
            Machine machine = fromBackup(old);
            sides.put(machine.id, -world.story.size());
            if (machine.isRunning() && machine.ledger.feeds().heldCount(machine.id) < limits.entriesPerAuthor()) {
                world.write(machine, machine::announce);
                for (int changes = random.nextInt(4); changes > 0; changes--) {
                    world.pass(Duration.ofSeconds(2));
                    this.<Consumer<Machine>>pick(List.of(
                                    this::changeGuest,
                                    this::changeName,
                                    this::changeRoute,
                                    this::signRules,
                                    this::setRole))
                            .accept(machine);
                }
            }
        }
    }

    private Machine fromBackup(Machine old) {
        world.story.add(old + " is restored");
        world.count("restores");

        world.pass(Duration.ofSeconds(5));
        Backup backup = backups.get(old.id);
        List<Machine> others = others(old);
        deeds.restored(
                old.id,
                backup.knowledge(),
                entry -> backup.entries().contains(entry)
                        || others.stream()
                                .anyMatch(other -> other.ledger.feeds().holds(entry)));
        world.restored.add(old.id);
        return world.restart(old, backup.entries());
    }

    private void restart(Machine old) {
        world.story.add(old + " restarts");
        Machine machine = world.restart(old, old.ledger.feeds().held());
        assertThat(Outcome.of(machine.ledger)
                        .inForce()
                        .differencesFrom(Outcome.of(old.ledger).inForce()))
                .as("law 1: what a restart changes on %s", machine)
                .isEmpty();
    }

    private void split() {
        int count = between(2, 3);
        world.machines.forEach(machine -> sides.put(machine.id, random.nextInt(count)));
        world.story.add("split into " + world.machines.stream().map(this::side).toList());
    }

    private void heal() {
        world.story.add("heal");
        sides.clear();
        world.settle(world.machines);
    }

    private void spread(NodeId author) {
        Machine source = world.machines.stream()
                .filter(machine -> machine.id.equals(author))
                .findFirst()
                .orElseThrow();
        for (Machine machine : others(source)) {
            if (side(machine) == side(source) && machine.isRunning() && (machine.isOwner() || random.nextInt(3) == 0)) {
                world.pull(machine, source);
            }
        }
    }

    private List<Machine> running() {
        return world.machines.stream().filter(Machine::isRunning).toList();
    }

    private List<Machine> others(Machine machine) {
        return world.machines.stream()
                .filter(other -> !other.id.equals(machine.id))
                .toList();
    }

    /** More often one of the first, which are owners. */
    private NodeId other(Machine machine) {
        List<Machine> others = others(machine);
        return pick(random.nextBoolean() ? others : others.subList(0, 2)).id;
    }

    private int side(Machine machine) {
        return sides.getOrDefault(machine.id, 0);
    }

    private int between(int least, int most) {
        return least + random.nextInt(most - least + 1);
    }

    private <T> T pick(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }
}
