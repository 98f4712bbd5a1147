package dev.weft.controlplane.coordinator.service.core;

import dev.weft.controlplane.coordinator.protocol.Bodies;
import dev.weft.controlplane.coordinator.protocol.Bodies.Compare;
import dev.weft.controlplane.coordinator.protocol.Bodies.Compared;
import dev.weft.controlplane.coordinator.protocol.Bodies.Entries;
import dev.weft.controlplane.coordinator.protocol.Bodies.Register;
import dev.weft.controlplane.coordinator.protocol.Bodies.Registered;
import dev.weft.controlplane.coordinator.protocol.Bodies.Taken;
import dev.weft.controlplane.coordinator.protocol.Bodies.Wanted;
import dev.weft.controlplane.coordinator.protocol.Datagram;
import dev.weft.controlplane.coordinator.protocol.Reason;
import dev.weft.controlplane.coordinator.protocol.Report;
import dev.weft.controlplane.coordinator.protocol.Session;
import dev.weft.controlplane.coordinator.protocol.StatusChanges.Heard;
import dev.weft.controlplane.coordinator.protocol.Update.Notice;
import dev.weft.controlplane.coordinator.service.core.Effects.Saved;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.time.AgeClock;
import dev.weft.controlplane.time.Moment;
import dev.weft.controlplane.time.TokenBucket;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The coordinator's logic, without clock, socket, file or thread. It takes incoming messages and the time, and returns
 * what to store and send. One thread drives it.
 */
public final class CoordinatorCore {
    /** The runtime calls {@link #wake} at least this often. */
    public static final long WAKE_MILLIS = 50;

    /**
     * Random bits below the timestamp in a session number, so that numbers do not repeat even if the clock is set back.
     */
    private static final int RANDOM_BITS = 20;

    private static final long VISIT_MILLIS = 60_000;

    /** Each registration costs several signature checks. */
    private static final int REGISTRATIONS_PER_SECOND = 300;

    private static final int REGISTRATIONS_AT_ONCE = 1_000;

    /** In a large network, each response takes hundreds of kilobytes. */
    private static final int COMPARISONS_PER_SECOND = 50;

    /** How many machines per second may upload everything that the coordinator lacks. */
    private static final int UPLOADS_PER_SECOND = 2;

    private final HeartbeatTimes times;
    private final Crypto crypto;
    private final Ledger ledger;
    private final byte[] secret;
    private final RandomGenerator random;
    private final long run;
    private final Effects effects = new Effects();
    private final EntryLog log = new EntryLog();
    private final StatusLog statuses = new StatusLog();
    private final Map<NodeId, Machine> machines = new TreeMap<>();
    private final UsedNumbers usedNumbers = new UsedNumbers();
    private final Heartbeats heartbeats;
    private final EntryReceiver receiver;
    private final RegistrationCheck registrationCheck;
    private final Comparison comparison;
    private final UpdateSender updateSender;
    private final Access access;
    private final TokenBucket registrations;
    private final TokenBucket comparisons;
    private final TokenBucket uploads;
    private long pushedAt;
    private String storeFailure = "";

    /**
     * Creates the core of a newly started coordinator.
     *
     * @param ledger the ledger, loaded from the store
     * @param secret the secret from which the machines' keys are derived; stable across restarts
     * @param tlsKey the key as machines pin it
     * @param readerToken lets users read the member list
     * @param known the previously registered machines
     */
    public CoordinatorCore(
            HeartbeatTimes times,
            Crypto crypto,
            Ledger ledger,
            byte[] secret,
            String tlsKey,
            String readerToken,
            Map<NodeId, Saved> known,
            RandomGenerator random,
            Moment now) {
        this.times = times;
        this.crypto = crypto;
        this.ledger = ledger;
        this.secret = secret.clone();
        this.random = random;
        this.run = random.nextLong();
        this.heartbeats = new Heartbeats(times);
        this.receiver = new EntryReceiver(ledger, log, effects, now.millis());
        this.registrationCheck = new RegistrationCheck(crypto, ledger, receiver, tlsKey);
        this.comparison = new Comparison(ledger.feeds());
        this.updateSender = new UpdateSender(crypto, ledger, log, statuses, effects, run);
        this.access = new Access(crypto, secret, readerToken);
        this.registrations = new TokenBucket(REGISTRATIONS_PER_SECOND, REGISTRATIONS_AT_ONCE);
        this.comparisons = new TokenBucket(COMPARISONS_PER_SECOND, 2 * COMPARISONS_PER_SECOND);
        this.uploads = new TokenBucket(UPLOADS_PER_SECOND, 2 * UPLOADS_PER_SECOND);
        known.forEach((node, saved) -> {
            Session session = Session.derive(crypto, secret, node, saved.session());
            machines.put(node, machine(session, saved.registration(), now));
        });
    }

    private Machine machine(Session session, long registration, Moment now) {
        return new Machine(session, registration, heartbeats.counted(now.millis()));
    }

    /** Handles an incoming datagram. */
    public void receive(byte[] bytes, InetSocketAddress from, Moment now) {
        effects.count("datagrams.received");
        effects.count("bytes.received", bytes.length);
        Datagram datagram;
        try {
            datagram = Datagram.decode(bytes);
        } catch (MalformedException e) {
            effects.count("refused.malformed");
            return;
        }
        Machine machine = machines.get(datagram.node());
        if (datagram.kind() != Datagram.Kind.REPORT) {
            effects.count("refused.malformed");
        } else if (machine == null
                || machine.session.number() != datagram.context()
                || ledger.overruledBy(machine.id).isPresent()) {
            effects.count("refused.stranger");
            // The response is smaller than the request, and useful only to the machine itself.
            effects.send(
                    from,
                    new Datagram(
                                    Datagram.Kind.STRANGER,
                                    datagram.node(),
                                    datagram.context(),
                                    datagram.counter(),
                                    new byte[0])
                            .encode());
        } else if (datagram.counter() <= machine.counter) {
            effects.count("refused.replayed");
        } else {
            open(datagram, machine, from, now);
        }
    }

    private void open(Datagram datagram, Machine machine, InetSocketAddress from, Moment now) {
        byte[] plain = datagram.open(crypto, machine.session.key());
        if (plain == null) {
            effects.count("refused.forged");
            return;
        }
        if (!machine.allowance.take(now.millis())) {
            effects.count("refused.too-many");
            return;
        }
        try {
            Report report = Report.decode(plain);
            if (report.run() == run) {
                machine.counter = datagram.counter();
                machine.address = from;
                take(report, machine, from, now);
            } else {
                // Possibly a replay of an old report. A sender that can open the response will name the current run in
                // its next report.
                effects.count("reports.of-another-run");
                updateSender.introduce(machine, from, datagram.counter());
            }
        } catch (MalformedException e) {
            effects.count("refused.malformed");
        }
    }

    private void take(Report report, Machine machine, InetSocketAddress from, Moment now) {
        effects.count("reports");
        if (report.leaving()) {
            updateSender.update(machine, from, machine.counter, Notice.FORGOTTEN, now.millis());
            forget(machine);
            return;
        }
        long cutOff = heartbeats.heard(machine, now.millis());
        if (cutOff > 0) {
            effects.warn("coordinator.was-cut-off", "millis", cutOff);
        }
        if (cutOff > times.graceMillis()) {
            doubtAllBut(machine.id);
        }
        machine.heardWallMillis = now.wallMillis();
        if (machine.heard != Heard.ALIVE && !heartbeats.mayBeOld(now.millis())) {
            changed(machine, Heard.ALIVE);
        }
        if (!report.own().isEmpty() && storeFailure.isEmpty()) {
            receiver.take(report.own(), machine.id);
        }
        updateSender.arrived(machine, report, now.millis());
        Notice notice = storeFailure.isEmpty() ? Notice.NONE : Notice.CANNOT_STORE;
        updateSender.update(machine, from, machine.counter, notice, now.millis());
    }

    /** What was heard before a long silence says nothing of the present. The verdict comes as soon as it would have. */
    private void doubtAllBut(NodeId reporting) {
        for (Machine machine : machines.values()) {
            if (!machine.id.equals(reporting) && machine.heard == Heard.ALIVE) {
                machine.heard = Heard.NOTHING;
                machine.wasAlive = true;
                statuses.add(machine.id, Heard.NOTHING);
            }
        }
    }

    private void forget(Machine machine) {
        machines.remove(machine.id);
        statuses.add(machine.id, Heard.NOTHING);
        effects.register(machine.id, Saved.NOTHING);
        effects.log("machine.left-the-coordinator", "machine", machine.id.shortText());
    }

    private void changed(Machine machine, Heard heard) {
        machine.heard = heard;
        statuses.add(machine.id, heard);
        effects.count("statuses." + heard.word());
        effects.log("machine." + heard.word(), "machine", machine.id.shortText());
    }

    /**
     * Must be called before a turn's datagrams are read, so that no machine is blamed for a stall of the coordinator.
     */
    public void checkForStall(Moment now) {
        long stood = heartbeats.checkForStall(now.millis());
        if (stood > 0) {
            effects.warn("coordinator.stood-still", "millis", stood);
        }
        if (stood > times.graceMillis()) {
            doubtAllBut(NodeId.NOBODY);
        }
    }

    /** Runs any work that is due. */
    public void wake(Moment now) {
        heartbeats.judge(machines.values(), now.millis(), this::changed);
        receiver.wake(now);
        // In a large network, many changes are batched into one round.
        if (now.millis() - pushedAt >= Math.max(WAKE_MILLIS, machines.size() / 5)) {
            pushedAt = now.millis();
            for (Machine machine : machines.values()) {
                InetSocketAddress address = machine.address;
                if (address != null && machine.heard == Heard.ALIVE && updateSender.hasNewsFor(machine, now.millis())) {
                    updateSender.update(machine, address, 0, Notice.NONE, now.millis());
                }
            }
        }
    }

    /** Registers a machine; see {@link RegistrationCheck}. */
    public Registered register(Register request, Moment now) throws RefusedException {
        if (!registrations.take(now.millis())) {
            throw new RefusedException(
                    Reason.TOO_MANY, "too many machines are registering: try again in a few seconds");
        }
        if (!request.visit()) {
            requireStore();
        }
        NodeId node = registrationCheck.identify(request);
        Machine machine = machines.get(node);
        usedNumbers.use(node, request.number(), machine == null ? Long.MIN_VALUE : machine.registration);
        long number = (now.wallMillis() << RANDOM_BITS) | random.nextInt(1 << RANDOM_BITS);
        Session session = Session.derive(crypto, secret, node, number);
        if (request.visit()) {
            effects.count("visits");
            if (machine != null) {
                machine.registration = request.number();
                effects.register(node, new Saved(machine.session.number(), request.number()));
            }
            return registered(session, access.visitorToken(session));
        }
        if (machine == null) {
            machines.put(node, machine(session, request.number(), now));
        } else {
            machine.begin(session, request.number());
        }
        effects.register(node, new Saved(number, request.number()));
        effects.count("registrations");
        effects.log("machine.registered", "machine", node.shortText());
        return registered(session, access.tokenOf(session));
    }

    private Registered registered(Session session, String token) {
        return new Registered(
                session.node().toString(),
                session.number(),
                session.key(),
                token,
                times.heartbeatMillis(),
                times.suspectMillis(),
                times.deadMillis());
    }

    /** Authorizes the network's machines, and users with the reader token. */
    public void requireReader(String token, Moment now) throws RefusedException {
        if (!access.isReader(token)) {
            requireMachine(token, now);
        }
    }

    public NodeId requireMachine(String token, Moment now) throws RefusedException {
        NodeId node = access.machineOf(token);
        registrationCheck.requireMember(node);
        Machine machine = machines.get(node);
        if (machine == null) {
            throw new RefusedException(Reason.NO_ACCESS, "machine " + node.shortText() + " has to register again");
        }
        if (!machine.allowance.take(now.millis())) {
            throw new RefusedException(
                    Reason.TOO_MANY,
                    "machine " + node.shortText() + " is sending too many requests: try again in a few seconds");
        }
        return node;
    }

    /** Authorizes registered machines, and visitors that only preview what they would receive. */
    public void requireVisitor(String token, Moment now) throws RefusedException {
        if (!access.isVisitor(token, (now.wallMillis() - VISIT_MILLIS) << RANDOM_BITS)) {
            requireMachine(token, now);
        } else if (!registrations.take(now.millis())) {
            throw new RefusedException(
                    Reason.TOO_MANY, "too many machines are sending requests: try again in a few seconds");
        }
    }

    /**
     * Rate-limited: if the coordinator loses its entries, all machines notice at once, and each of them has everything
     * it lacks.
     */
    public Supplier<Compared> compare(Compare theirs, Moment now) throws RefusedException {
        if (!comparisons.take(now.millis())) {
            throw new RefusedException(
                    Reason.TOO_MANY, "too many machines are comparing entries: try again in a few seconds");
        }
        int reporting = (int) machines.values().stream()
                .filter(machine -> machine.heard == Heard.ALIVE)
                .count();
        return comparison.compare(theirs, reporting, uploads.take(now.millis()));
    }

    public Entries give(Wanted wanted) throws RefusedException {
        return comparison.give(wanted);
    }

    public Taken take(NodeId sender, Entries given) throws RefusedException {
        requireStore();
        if (given.entries().size() > Bodies.MAX_ENTRIES) {
            throw new RefusedException(
                    Reason.TOO_LARGE,
                    given.entries().size() + " entries: at most " + Bodies.MAX_ENTRIES + " are taken at a time");
        }
        return receiver.take(given.entries(), sender);
    }

    /** The clock by which the ledger is pruned. */
    public AgeClock age() {
        return receiver.age;
    }

    private void requireStore() throws RefusedException {
        if (!storeFailure.isEmpty()) {
            throw new RefusedException(Reason.CANNOT_STORE, storeFailure);
        }
    }

    /** Sets the problem that prevents storing; empty if there is none. Nothing new is accepted while it lasts. */
    public void setStoreFailure(String text) {
        storeFailure = text;
    }

    public String storeFailure() {
        return storeFailure;
    }

    public Effects effects() {
        return effects;
    }

    public Ledger ledger() {
        return ledger;
    }

    public Collection<Machine> machines() {
        return Collections.unmodifiableCollection(machines.values());
    }

    /** When the session began, by the coordinator's clock. */
    public static long timeOf(Session session) {
        return session.number() >> RANDOM_BITS;
    }

    /** Returns the coordinator's record of a machine. */
    public java.util.Optional<Machine> machine(NodeId node) {
        return java.util.Optional.ofNullable(machines.get(node));
    }
}
