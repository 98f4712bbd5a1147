package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.inquiry.Difference;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.nodeplane.core.Phase;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.GuestState;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.Incoming;
import dev.weft.controlplane.rules.MemberFinder;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Protocol;
import dev.weft.controlplane.rules.ReservedNames;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import dev.weft.controlplane.rules.SignedText;
import dev.weft.controlplane.rules.Tags;
import dev.weft.controlplane.time.Moment;
import dev.weft.controlplane.walk.Model;
import dev.weft.controlplane.walk.Numbering;
import dev.weft.controlplane.walk.Product;
import dev.weft.simulator.mesh.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Whole protocol cores in virtual time, as a {@link Product}. It decides and reads as the agent's routes do. */
final class SimulatedProduct implements Product {
    private static final long SETTLE_MILLIS = 90_000;
    private static final Duration VALIDITY = Duration.ofDays(1);
    private static final Topic<String> NAME = new Topic<>(
            ReservedNames.TOPIC,
            true,
            address -> Map.of("addresses", address),
            (name, fields) -> Topic.required(fields, "addresses"));

    private static final List<Service> LEVEL = List.of(
            new Service(Service.MESH, 1, Map.of(FeatureLevel.ATTRIBUTE, Integer.toString(FeatureLevel.CURRENT))));

    private final VirtualMesh mesh;
    private final Crypto crypto = new StandInCrypto();
    private final Random random;
    private final RecoveryPhrase phrase;
    private final Numbering numbering = new Numbering();

    SimulatedProduct(long seed) {
        this.mesh = new VirtualMesh(seed, 1, 0);
        this.random = new Random(seed);
        this.phrase = RecoveryPhrase.random(random);
        node(1).services = LEVEL;
        mesh.bootAll();
        mesh.run(1_000);
        mesh.command(
                node(1),
                (core, at) -> core.commit(core.planner(at).recoveryKey(crypto.signingPublicKey(phrase.key())), at));
        register(1, true);
    }

    private SimulatedNode node(int machine) {
        return mesh.nodes.get(machine - 1);
    }

    private View view(int machine) {
        return node(machine).core().ledgerView();
    }

    private Member self(int machine) {
        return view(machine).member(node(machine).id).orElseThrow();
    }

    private static String address(Member member) {
        return Objects.requireNonNull(member.meshIp4()).getHostAddress();
    }

    private void register(int machine, boolean hasOwnPlace) {
        numbering.machine(word(machine), machine);
        if (hasOwnPlace) {
            numbering.place(self(machine).name(), address(self(machine)), machine);
        }
    }

    @Override
    public String word(int machine) {
        return node(machine).id.toString();
    }

    @Override
    public String name(int machine) {
        return self(machine).name();
    }

    @Override
    public String invite(int owner, List<String> tags) {
        return mesh.invite(
                        node(owner),
                        new InviteRequest(VALIDITY, 1, false, new JoinTerms(Tags.parse(tags, view(owner)), 0)))
                .toText();
    }

    /** No member may ever see a successor outside its place. */
    @Override
    public void join(Model.Machine machine, String token) {
        SimulatedNode newcomer;
        try {
            newcomer = mesh.admit(InviteToken.parse(token, crypto));
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
        boolean hasOwnPlace = machine.place() == machine.number();
        newcomer.services = LEVEL;
        mesh.boot(newcomer);
        await("machine " + machine.number() + " joins", () -> {
            for (SimulatedNode other : mesh.nodes.subList(0, hasOwnPlace ? 0 : newcomer.index)) {
                if (other.isRunning() && other.core().standing() == Snapshot.Standing.MEMBER) {
                    other.core()
                            .ledgerView()
                            .member(newcomer.id)
                            .ifPresent(seen -> assertThat(seen.name())
                                    .as("the name of a successor")
                                    .isEqualTo("node" + (machine.place() - 1)));
                }
            }
            return newcomer.core().standing() == Snapshot.Standing.MEMBER
                    && self(machine.number()).incarnation() > 1;
        });
        register(machine.number(), hasOwnPlace);
    }

    private void await(String what, BooleanSupplier condition) {
        assertThat(mesh.runUntil(condition, SETTLE_MILLIS))
                .as(() -> what + ": "
                        + mesh.nodes.stream()
                                .filter(SimulatedNode::isRunning)
                                .map(node -> (node.index + 1) + " "
                                        + node.core().standing() + " "
                                        + Long.toHexString(node.core().ledger().digest()) + " "
                                        + node.core().note())
                                .toList())
                .isLessThan(SETTLE_MILLIS);
    }

    private <T> void state(int machine, Topic<T> topic, String key, @Nullable T value) {
        mesh.command(node(machine), (core, at) -> core.sign(new TrustChange.State<>(topic, key, value), at));
    }

    private Optional<Fact<Guest>> guest(int machine, String name) {
        return Guest.in(view(machine)).stream()
                .filter(fact -> fact.key().equals(name))
                .findFirst();
    }

    @Override
    public void configure(int owner, Model.Guest wanted, boolean exists) {
        PublicKey32 key = crypto.agreementPublicKey(PrivateKey32.random(random));
        numbering.configuration(key.toString(), wanted.configuration());
        state(owner, wanted, key);
    }

    @Override
    public void retag(int owner, Model.Guest wanted) {
        state(owner, wanted, guest(owner, wanted.name()).orElseThrow().value().key());
    }

    private void state(int owner, Model.Guest wanted, PublicKey32 key) {
        PublicKey32 firstKey =
                guest(owner, wanted.name()).map(fact -> fact.value().firstKey()).orElse(key);
        state(
                owner,
                Guest.TOPIC,
                wanted.name(),
                new Guest(
                        wanted.name(),
                        key,
                        1 + wanted.device(),
                        node(wanted.gateway()).id,
                        null,
                        Tags.parse(wanted.tags(), view(owner)),
                        wanted.exit(),
                        firstKey));
    }

    @Override
    public void removeGuest(int owner, String name) {
        state(owner, Guest.TOPIC, name, null);
    }

    private static Offer offerOf(String range) {
        return range.equals(Model.EXIT) ? Offer.EXIT : new Offer(Ranges.parse(range), Ranges.parse(range), true);
    }

    @Override
    public void offer(int router, String range) {
        state(router, Offer.OFFERED, range, offerOf(range));
    }

    @Override
    public void approve(int owner, int router, String range, boolean isApproved) {
        state(owner, Offer.APPROVED, offerOf(range).approvalKey(node(router).id), isApproved ? offerOf(range) : null);
    }

    /** The choice is the agent's, and no core knows it. */
    @Override
    public void useExit(int machine, int exit) {}

    @Override
    public void name(int owner, String name, @Nullable String address) {
        state(owner, NAME, name, address);
    }

    @Override
    public String resolveWhileClaimed(int machine, String name) {
        LocalFacts own = node(machine).facts();
        mesh.announce(
                node(machine),
                new LocalFacts(name, own.wireguardKey(), own.endpoints(), own.controlEndpoints(), own.services()));
        View view = view(machine);
        mesh.announce(node(machine), own);
        try {
            return address(view.member(MemberFinder.in(view).find(name)).orElseThrow());
        } catch (IllegalArgumentException e) {
            return view.facts().of(NAME).get(0).value();
        }
    }

    private Rulebook rulebook(int machine) {
        return new RulesInForce().at(view(machine), mesh.clock().wallMillis(), 0);
    }

    @Override
    public void sign(int owner, String rules) {
        View view = view(owner);
        String text = SignedText.write(rulebook(owner).parse(rules, node(1).id, view), view);
        mesh.command(node(owner), (core, at) -> core.sign(new TrustChange.SignRules(text, 0, false), at));
    }

    @Override
    public long lastEntry(int machine) {
        return node(machine).core().ledger().feeds().headSequence(node(machine).id);
    }

    /** Makes a change, and holds all of its preview to what has happened. */
    private List<Previewed> change(int machine, TrustChange change, BiConsumer<NodeCore, Moment> command) {
        NodeCore core = node(machine).core();
        Instant now = Instant.ofEpochMilli(mesh.clock().wallMillis());
        Governance.Preview preview =
                core.rehearsal(List.of(change), mesh.clock()).of(List.of(change));
        mesh.command(node(machine), command);
        List<Difference.Change> foreseen = Difference.of(preview, now);
        assertThat(Difference.of(
                        new Governance.Preview(preview.after(), core.ledger().copy()), now))
                .as("what differs from the preview")
                .allMatch(surprise -> change instanceof TrustChange.Replace
                        && surprise.kind() == Difference.Kind.INVITE
                        && surprise.after().equals("open"));
        return foreseen.stream()
                .map(line -> numbering.previewed(line.kind().word(), line.id(), line.subject()))
                .toList();
    }

    @Override
    public List<Previewed> revoke(int owner, int target, OptionalLong cut, List<String> restore) {
        assertThat(node(owner)
                        .core()
                        .planner(mesh.clock())
                        .readmissions(node(target).id, cut)
                        .decisions())
                .containsAll(restore);
        TrustChange.Revoke change =
                new TrustChange.Revoke(node(target).id, cut, new Readmissions(Map.of(), Set.of(), Set.copyOf(restore)));
        return change(owner, change, (core, at) -> core.sign(change, at));
    }

    @Override
    public Replacement replace(int owner, int target, OptionalLong cut) {
        TrustChange.Replace change =
                new TrustChange.Replace(new TrustChange.Revoke(node(target).id, cut, Readmissions.NONE));
        List<String> token = new ArrayList<>();
        List<Previewed> preview = change(
                owner,
                change,
                (core, at) -> token.add(core.invite(
                        VALIDITY,
                        Role.MEMBER,
                        change.revocation().member(),
                        core.planner(at).plan(change),
                        at)));
        return new Replacement(token.get(0), preview);
    }

    @Override
    public List<Previewed> setRole(int owner, int target, Role role) {
        return change(
                owner,
                new TrustChange.SetRole(node(target).id, role),
                (core, at) -> core.sign(new TrustChange.SetRole(node(target).id, role), at));
    }

    @Override
    public List<Previewed> leave(int machine) {
        List<Previewed> preview = change(machine, new TrustChange.Leave(), NodeCore::leave);
        NodeCore core = node(machine).core();
        await("it is gone", () -> core.phase() == Phase.GONE);
        assertThat(core.awareOfLeave())
                .as("who knows of the leave")
                .containsExactlyInAnyOrderElementsOf(view(machine).members().stream()
                        .filter(MemberNames::isCurrent)
                        .map(Member::id)
                        .toList());
        return preview;
    }

    @Override
    public List<Previewed> recover(int heir, int stolen, long cut) {
        List<Governance.Loss> losses = List.of(new Governance.Loss(node(stolen).id, cut, null));
        return change(
                heir,
                new TrustChange.Recover(phrase, losses),
                (core, at) -> core.sign(new TrustChange.Recover(phrase, losses), at));
    }

    @Override
    public void stop(int machine) {
        node(machine).halt();
    }

    @Override
    public void start(int machine) {
        mesh.boot(node(machine));
    }

    @Override
    public void isolate(int machine) {
        if (machine == 0) {
            mesh.heal();
        } else {
            mesh.cutOff(node(machine));
        }
    }

    @Override
    public Runnable backUp(int machine) {
        SimulatedNode copy = node(machine).copyAs(machine - 1);
        return () -> {
            stop(machine);
            mesh.nodes.set(machine - 1, copy.copyAs(machine - 1));
            node(machine).services = LEVEL;
            start(machine);
        };
    }

    @Override
    public void settle(List<Integer> machines) {
        await(
                machines + " settle",
                () -> machines.stream()
                        .map(machine -> node(machine).core())
                        .allMatch(core -> core.phase() == Phase.RUNNING
                                && core.standing() == Snapshot.Standing.MEMBER
                                && core.ledger().digest()
                                        == node(machines.get(0)).core().ledger().digest()));
    }

    @Override
    public SortedMap<String, String> lists(int machine) {
        View view = view(machine);
        SortedMap<String, String> lists = new TreeMap<>();
        view.members().stream()
                .filter(MemberNames::isCurrent)
                .forEach(member -> lists.put(
                        "member " + numbering.of(member.id().toString()),
                        numbering.memberLine(
                                view.owners().roleOf(member), member.terms().tags(), member.name(), address(member))));
        Guest.in(view)
                .forEach(fact -> lists.put(
                        "guest " + fact.key(),
                        numbering.guestLine(
                                GuestState.of(fact, view, 0).word(),
                                fact.value().key().toString(),
                                fact.value().tags(),
                                fact.value().exit())));
        OfferedRoute.in(view)
                .forEach(route -> lists.put(
                        "route " + numbering.of(route.router().toString()) + " "
                                + route.offer().key(),
                        Model.routeLine(route.isApproved())));
        view.facts().of(NAME).forEach(name -> lists.put("name " + name.key(), name.value()));
        return lists;
    }

    /** The rules are the product's; the path to them is the agent's, and the walk in the lab checks it. */
    @Override
    public boolean explains(int machine, Model.Probe probe) {
        View view = view(machine);
        Rulebook rulebook = rulebook(machine);
        Optional<Incoming> incoming = !probe.to().contains(".")
                ? party(machine, probe.to()).map(rulebook::into)
                : OfferedRoute.in(view).stream()
                        .filter(route -> route.isApproved() && route.offer().leadsInto(Ranges.parse(probe.to())))
                        .filter(route -> !route.offer().isExit()
                                || guest(machine, probe.from())
                                        .map(Fact::value)
                                        .map(guest ->
                                                guest.exit() && guest.gateway().equals(route.router()))
                                        .orElse(true))
                        .findFirst()
                        .map(route -> probe.to().equals(Model.ROUTER_ADDRESS)
                                ? rulebook.into(route.router())
                                : rulebook.behind(route.router(), route.offer(), Ranges.parse(probe.to())));
        return party(machine, probe.from())
                .flatMap(sender -> incoming.map(rules -> rules.from(sender).contains(Protocol.TCP, probe.port())))
                .orElse(false);
    }

    /** There are none here, but a machine that takes itself for a member would go on carrying its guests' packets. */
    @Override
    public void assertPackets(Model model, Map<Model.Probe, Boolean> expected) {
        List<SimulatedNode> expelled = new ArrayList<>(mesh.nodes);
        model.machines().forEach(machine -> expelled.remove(node(machine.number())));
        await(
                "the expelled machines learn that they are out",
                () -> expelled.stream()
                        .noneMatch(node -> node.isRunning() && node.core().standing() == Snapshot.Standing.MEMBER));
    }

    private Optional<NodeId> party(int machine, String word) {
        return word.matches("[0-9]+")
                ? Optional.of(node(Integer.parseInt(word)).id)
                : guest(machine, word)
                        .filter(fact -> GuestState.of(fact, view(machine), 0) == GuestState.VALID)
                        .map(fact -> fact.value().id());
    }
}
