package dev.weft.controlplane.walk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.walk.Model.Guest;
import dev.weft.controlplane.walk.Model.Line;
import dev.weft.controlplane.walk.Model.Machine;
import dev.weft.controlplane.walk.Model.Probe;
import dev.weft.controlplane.walk.Model.Route;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes random steps in a product and in the {@link Model}, and holds the product to the model after each: the lists of
 * every machine, what it explains, the packets, and every preview. Each round takes every kind of step once.
 */
public final class Walk {
    public static final int HOSTS = 5;
    public static final int DEVICES = 2;
    private static final List<String> TAGS = List.of("blue", "red");

    private record Backup(
            int machine, Set<Integer> knows, @Nullable Integer exit, Runnable restore) {}

    private final Product product;
    private final Random random;
    private final Consumer<String> story;
    private final List<Backup> backups = new ArrayList<>();
    private final Set<Integer> absent = new HashSet<>();
    private Model model = new Model();

    /** While an owner is stolen, the network as it was before; its hosts and devices may be needed again. */
    private Model atCut = new Model();

    private int machines = 1;
    private int configurations;
    private int previews;
    private int probes;

    /** @param story takes a sentence for each step */
    public Walk(Product product, long seed, Consumer<String> story) {
        this.product = product;
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.story = story;
        model.machines.put(1, new Machine(1, 1, 1, Role.OWNER, List.of()));
    }

    /** Returns a summary of what was checked. */
    public String run(int rounds) {
        sign(1);
        // So that even the first steps have something to undo.
        List.<Runnable>of(this::offer, this::offer, this::useExit, () -> addGuest(1))
                .forEach(this::take);
        for (int round = 0; round < rounds; round++) {
            List<Runnable> steps = new ArrayList<>(List.of(
                    this::offer,
                    this::offer,
                    this::useExit,
                    () -> sign(owner()),
                    () -> decide(owner()),
                    () -> decide(owner()),
                    () -> addGuest(owner()),
                    () -> changeGuest(owner()),
                    this::claimName,
                    this::loseLastHolderOfTag,
                    this::changeRole,
                    this::revoke,
                    this::replace,
                    this::theft,
                    this::theft,
                    this::demoteWhileAway,
                    this::backUp,
                    this::restore));
            Collections.shuffle(steps, random);
            steps.forEach(this::take);
        }
        return machines + " machines, " + configurations + " configurations of guests, " + previews + " previews, "
                + probes + " connections";
    }

    private void take(Runnable step) {
        fill();
        step.run();
        check();
    }

    private void fill() {
        while (model.machines.size() < HOSTS - 1 || model.router().isEmpty()) {
            join(owner());
        }
    }

    private void check() {
        List<Integer> running = settle();
        running.forEach(machine -> assertThat(product.lists(machine))
                .as("the lists of %d", machine)
                .isEqualTo(model.lists()));
        Map<Probe, Boolean> expected = model.probes().stream().collect(Collectors.toMap(probe -> probe, model::allows));
        int observer = pick(running);
        expected.forEach((probe, passes) -> assertThat(product.explains(observer, probe))
                .as("%d explains %s", observer, probe)
                .isEqualTo(passes));
        product.assertPackets(model, expected);
        probes += expected.size();
    }

    private List<Integer> settle() {
        List<Integer> running = model.machines.keySet().stream()
                .filter(machine -> !absent.contains(machine))
                .toList();
        product.settle(running);
        return running;
    }

    /** Goes on with the model of after a change of trust, whose preview must have named exactly what differs. */
    private void expect(List<Product.Previewed> preview, Model after) {
        Map<String, String> was = model.lists();
        Map<String, String> is = after.lists();
        model.withheld.forEach(name -> was.put("name " + name, "nobody"));
        after.withheld.forEach(name -> is.put("name " + name, "nobody"));
        Set<String> changed = Stream.concat(was.keySet().stream(), is.keySet().stream())
                .filter(key -> !Objects.equals(was.get(key), is.get(key)))
                .collect(Collectors.toSet());
        assertThat(preview.stream()
                        .map(Product.Previewed::key)
                        .filter(key -> !key.isEmpty())
                        .collect(Collectors.toSet()))
                .as("the preview %s", preview)
                .isEqualTo(changed);
        for (Probe probe : after.probes()) {
            if (after.allows(probe) && model.probes().contains(probe) && !model.allows(probe)) {
                assertThat(preview)
                        .as("the preview names that %s opens", probe)
                        .anyMatch(line -> explainsOpening(line, probe, after));
            }
        }
        model = after;
        previews++;
        settle();
    }

    private boolean explainsOpening(Product.Previewed line, Probe probe, Model after) {
        boolean isRouted = probe.to().contains(".");
        String receiver = isRouted
                ? product.name(after.router().orElseThrow().number())
                : probe.to().matches("[0-9]+") ? product.name(Integer.parseInt(probe.to())) : probe.to();
        return line.kind().equals("access")
                ? line.subject().matches(".* to .*\\b" + receiver + "\\b.*")
                : line.key().equals("guest " + probe.from())
                        || line.key().equals("guest " + probe.to())
                        || (isRouted && line.kind().equals("route"));
    }

    private void join(int owner) {
        IntStream.rangeClosed(1, HOSTS)
                .filter(host -> Stream.concat(model.machines().stream(), atCut.machines().stream())
                        .noneMatch(machine -> machine.host() == host))
                .findFirst()
                .ifPresent(host -> {
                    int number = ++machines;
                    Machine machine = new Machine(number, host, number, Role.MEMBER, tags());
                    story.accept(owner + " invites " + machine);
                    arrive(machine, product.invite(owner, machine.tags()));
                });
    }

    private void arrive(Machine machine, String token) {
        product.join(machine, token);
        model.machines.put(machine.number(), machine);
        settle();
    }

    /** Any of an owner's decisions about guests, routes, names and rules. */
    private void decide(int owner) {
        pick(List.<IntConsumer>of(
                        this::addGuest, this::changeGuest, this::removeGuest, this::approve, this::name, this::sign))
                .accept(owner);
        settle();
    }

    private void addGuest(int owner) {
        IntStream.range(0, DEVICES)
                .filter(device -> Stream.concat(model.guests().stream(), atCut.guests().stream())
                        .noneMatch(guest -> guest.device() == device))
                .findFirst()
                .ifPresentOrElse(
                        device -> configure(owner, "guest" + (configurations + 1), device, tags()),
                        () -> removeGuest(owner));
    }

    private void configure(int owner, String name, int device, List<String> tags) {
        Machine gateway = model.router().filter(router -> random.nextBoolean()).orElseGet(() -> pick(model.machines()));
        boolean exit = gateway.host() == Model.SITE && model.carries(Model.EXIT) && random.nextBoolean();
        Guest guest = new Guest(name, device, ++configurations, gateway.number(), tags, exit);
        story.accept(owner + " configures " + guest);
        product.configure(owner, guest, model.guests.put(name, guest) != null);
    }

    private void changeGuest(int owner) {
        any(model.guests()).ifPresent(guest -> {
            if (random.nextBoolean()) {
                configure(owner, guest.name(), guest.device(), guest.tags());
                return;
            }
            Guest changed = new Guest(
                    guest.name(), guest.device(), guest.configuration(), guest.gateway(), tags(), guest.exit());
            story.accept(owner + " retags " + changed);
            product.retag(owner, changed);
            model.guests.put(guest.name(), changed);
        });
    }

    private void removeGuest(int owner) {
        any(model.guests.keySet()).ifPresent(name -> {
            story.accept(owner + " removes " + name);
            product.removeGuest(owner, name);
            model.guests.remove(name);
        });
    }

    private void offer() {
        Machine router = model.router().orElseThrow();
        Stream.of(Model.LAN, Model.EXIT)
                .filter(range -> !model.carries(range))
                .findFirst()
                .ifPresent(range -> {
                    story.accept(router.number() + " offers " + range + ", with approval");
                    product.offer(router.number(), range);
                    settle();
                    product.approve(owner(), router.number(), range, true);
                    model.offers.add(new Route(router.place(), range));
                    model.approvals.add(new Route(router.place(), range));
                });
    }

    private void approve(int owner) {
        any(model.offers.stream()
                        .filter(route -> model.in(route.place())
                                .filter(router -> router.number() != owner)
                                .isPresent())
                        .toList())
                .ifPresent(route -> {
                    boolean isApproved = !model.approvals.remove(route) && model.approvals.add(route);
                    story.accept(owner + (isApproved ? " approves " : " withdraws ") + route);
                    product.approve(owner, model.in(route.place()).orElseThrow().number(), route.range(), isApproved);
                });
    }

    private void useExit() {
        if (model.carries(Model.EXIT)) {
            Machine exit = model.router().orElseThrow();
            int user = other(exit.number()).number();
            story.accept(user + " uses the exit");
            product.useExit(user, exit.number());
            model.exits.put(user, exit.place());
        }
    }

    private void name(int owner) {
        String address = model.names.containsKey("nas") && random.nextBoolean() ? null : pick(Model.LAN_HOSTS);
        story.accept(owner + " names " + address + " nas");
        product.name(owner, "nas", address);
        model.names.compute("nas", (name, before) -> address);
        model.withheld.remove("nas");
    }

    private void claimName() {
        while (model.names.isEmpty()) {
            name(owner());
            settle();
        }
        int machine = pick(model.machines.keySet());
        story.accept(machine + " calls itself nas for a while");
        assertThat(product.resolveWhileClaimed(machine, "nas")).isEqualTo(model.names.get("nas"));
    }

    /** The rules restrict a tag that only guests have, and then those guests go. */
    private void loseLastHolderOfTag() {
        any(TAGS.stream()
                        .filter(tag -> model.machines().stream()
                                .noneMatch(machine -> machine.tags().contains(tag)))
                        .toList())
                .ifPresent(tag -> {
                    int owner = owner();
                    while (!model.guests.isEmpty()) {
                        removeGuest(owner);
                    }
                    configure(owner, "guest" + (configurations + 1), 0, List.of(tag));
                    settle();
                    sign(owner, tag);
                    check();
                    removeGuest(owner);
                });
    }

    private void sign(int owner) {
        sign(owner, pick(TAGS));
    }

    private void sign(int owner, String restricted) {
        List<String> senders = new ArrayList<>(List.of("tag:red", "tag:blue"));
        model.machines().forEach(machine -> senders.add("@" + machine.place()));
        senders.addAll(model.guests.keySet());
        List<String> receivers = new ArrayList<>(senders);
        receivers.addAll(List.of("all", "route:exit", Model.LAN_HOSTS.get(0), Model.PUBLIC_HOSTS.get(0)));
        List<Line> file = new ArrayList<>(List.of(new Line(false, "tag:" + restricted, pick(receivers), 0)));
        senders.add("all");
        for (int left = random.nextInt(4); left > 0; left--) {
            file.add(new Line(random.nextInt(4) > 0, pick(senders), pick(receivers), pick(List.of(0, 0, 7_001))));
        }
        // A tag that a guest has needs no line of its own.
        Stream<String> declarations = TAGS.stream()
                .filter(tag -> !file.get(0).from().equals("tag:" + tag)
                        || model.guests().stream()
                                .noneMatch(guest -> guest.tags().contains(tag)))
                .map(tag -> "tag " + tag + " =");
        String text = Stream.concat(
                        declarations,
                        file.stream()
                                .map(line -> (line.allows() ? "allow " : "deny ") + word(line.from()) + " to "
                                        + word(line.to()) + (line.port() == 0 ? "" : " port " + line.port())))
                .collect(Collectors.joining("\n"));
        story.accept(owner + " signs " + file);
        product.sign(owner, text);
        model.rules.clear();
        model.rules.add(file);
    }

    private String word(String party) {
        return party.startsWith("@")
                ? product.word(model.in(Integer.parseInt(party.substring(1)))
                        .orElseThrow()
                        .number())
                : party;
    }

    private void changeRole() {
        int owner = owner();
        setRole(owner, other(owner).number(), pick(List.of(Role.values())));
    }

    private void setRole(int owner, int target, Role role) {
        story.accept(owner + " makes " + target + " " + role.word());
        Model after = model.copy();
        after.machines.put(target, model.machine(target).with(role));
        expect(product.setRole(owner, target, role), after);
    }

    private void revoke() {
        int owner = owner();
        int target = other(owner).number();
        if (random.nextBoolean()) {
            revoke(owner, target);
        } else {
            story.accept(target + " leaves");
            expect(product.leave(target), without(model, target));
        }
    }

    private void revoke(int owner, int target) {
        story.accept(owner + " revokes " + target);
        expect(product.revoke(owner, target, OptionalLong.empty(), List.of()), without(model, target));
    }

    private static Model without(Model model, int machine) {
        Model after = model.copy();
        after.machines.remove(machine);
        return after;
    }

    /** Before the token is used, its issuer may be demoted, revoked or switched off. */
    private void replace() {
        int senior = owner();
        int issuer = secondOwner(senior);
        Machine old = model.router()
                .filter(router -> router.number() != senior && router.number() != issuer)
                .orElseGet(() -> other(senior, issuer));
        story.accept(issuer + " replaces " + old.number());
        Product.Replacement replacement = product.replace(issuer, old.number(), OptionalLong.empty());
        expect(replacement.preview(), without(model, old.number()));
        switch (random.nextInt(4)) {
            case 0 -> setRole(senior, issuer, Role.MEMBER);
            case 1 -> revoke(senior, issuer);
            case 2 -> {
                story.accept(issuer + " stops");
                product.stop(issuer);
                absent.add(issuer);
            }
            default -> story.accept("the issuer stays");
        }
        succeed(old, replacement.token());
        if (absent.contains(issuer)) {
            assertThat(product.lists(senior)).isEqualTo(model.lists());
            absent.remove(issuer);
            product.start(issuer);
        }
    }

    private void succeed(Machine old, String token) {
        arrive(new Machine(++machines, old.host(), old.place(), Role.MEMBER, old.tags()), token);
    }

    /** A thief decides for a while, and is then cut off by a revocation, a replacement or the recovery phrase. */
    private void theft() {
        int rescuer = owner();
        int stolen = secondOwner(rescuer);
        long cut = product.lastEntry(stolen);
        atCut = model.copy();
        story.accept(stolen + " is stolen after its entry " + cut);
        for (int left = 3; left > 0; left--) {
            switch (model.machines.size() > 3 ? random.nextInt(9) : 3) {
                case 0 -> join(stolen);
                case 1 -> setRole(stolen, other(stolen, rescuer).number(), pick(List.of(Role.values())));
                case 2 -> revoke(stolen, other(stolen, rescuer).number());
                default -> decide(stolen);
            }
        }
        Machine old = model.machine(stolen);
        Model after = without(model.cutBackTo(atCut), stolen);
        int ending = random.nextInt(4);
        if (ending == 0) {
            int heir = pick(after.machines.keySet());
            story.accept(heir + " recovers the network");
            after = without(atCut, stolen);
            after.machines.put(heir, after.machine(heir).with(Role.OWNER));
            expect(product.recover(heir, stolen, cut), after);
        } else if (ending == 1) {
            story.accept(rescuer + " replaces the stolen machine");
            Product.Replacement replacement = product.replace(rescuer, stolen, OptionalLong.of(cut));
            expect(replacement.preview(), after);
            succeed(old, replacement.token());
        } else {
            List<String> restore = ending == 2 ? restoreSome(after) : List.of();
            story.accept(rescuer + " revokes the stolen machine, and restores " + restore);
            expect(product.revoke(rescuer, stolen, OptionalLong.of(cut), restore), after);
        }
        atCut = new Model();
    }

    private List<String> restoreSome(Model after) {
        List<String> restore = new ArrayList<>();
        for (Guest guest : atCut.guests()) {
            if (after.guests.putIfAbsent(guest.name(), guest) == null) {
                restore.add("guest:" + guest.name());
            }
        }
        if (after.rules.retainAll(atCut.rules)) {
            restore.add("rules");
        }
        return restore;
    }

    /** What an owner decides without knowing of its demotion has no force, not even once it is an owner again. */
    private void demoteWhileAway() {
        int senior = owner();
        int away = secondOwner(senior);
        story.accept(away + " is cut off");
        product.isolate(away);
        absent.add(away);
        Model real = model.copy();
        pick(List.<IntConsumer>of(this::removeGuest, this::approve, this::name, this::sign))
                .accept(away);
        model = real;
        setRole(senior, away, pick(List.of(Role.MEMBER, Role.ADMIN)));
        product.isolate(0);
        absent.remove(away);
        check();
        decide(senior);
        setRole(senior, away, Role.OWNER);
    }

    private void backUp() {
        int machine = pick(model.machines.keySet());
        story.accept(machine + " is backed up");
        backups.add(new Backup(
                machine,
                Set.copyOf(without(model, machine).machines.keySet()),
                model.exits.get(machine),
                product.backUp(machine)));
    }

    /** The manual sends a machine that knows none of today's members to {@code weft join}. */
    private void restore() {
        any(backups.stream()
                        .filter(backup -> model.machines.containsKey(backup.machine())
                                && !Collections.disjoint(backup.knows(), model.machines.keySet()))
                        .toList())
                .ifPresentOrElse(
                        backup -> {
                            story.accept(backup.machine() + " is restored from backup " + backups.indexOf(backup));
                            backup.restore().run();
                            model.exits.compute(backup.machine(), (machine, chosen) -> backup.exit());
                        },
                        this::backUp);
    }

    private int owner() {
        return pick(model.machines().stream()
                        .filter(machine -> machine.role() == Role.OWNER)
                        .toList())
                .number();
    }

    private int secondOwner(int first) {
        Machine second = other(first);
        if (second.role() != Role.OWNER) {
            setRole(first, second.number(), Role.OWNER);
        }
        return second.number();
    }

    private Machine other(Integer... but) {
        return pick(model.machines().stream()
                .filter(machine -> !List.of(but).contains(machine.number()))
                .toList());
    }

    private List<String> tags() {
        return TAGS.stream().filter(tag -> random.nextInt(3) == 0).toList();
    }

    private <T> Optional<T> any(Collection<T> choices) {
        return choices.isEmpty() ? Optional.empty() : Optional.of(pick(choices));
    }

    private <T> T pick(Collection<T> choices) {
        return List.copyOf(choices).get(random.nextInt(choices.size()));
    }
}
