package dev.weft.agent.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.path.PathMoves;
import dev.weft.agent.story.Machine;
import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.story.User;
import dev.weft.agent.story.WorldStage;
import dev.weft.agent.truth.Chronicle;
import dev.weft.agent.truth.Condition;
import dev.weft.agent.truth.Story;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The {@link User} of a life, in which no machine is lost. Decisions are left to {@link Owners}, whose judge must know
 * them.
 */
final class Caretaker extends User {
    private static final List<Fault> OF_MACHINE = List.of(Fault.POWERLESS, Fault.UNPLUGGED, Fault.ROUTELESS);
    private static final List<Fault> OF_AGENT = List.of(Fault.KILLED, Fault.STOPPED);
    private static final Duration MENDING = Duration.ofMillis(Chronicle.MENDING_MILLIS);

    private final Story story;
    private final Walker walker;
    private final CauseJudge judge;
    private Optional<Machine> moved = Optional.empty();

    Caretaker(Story story, Walker walker) {
        this.story = story;
        this.walker = walker;
        judge = new CauseJudge(story);
    }

    /** From now on, it also looks in while faults pile up. */
    void join() {
        story.add(judge);
        walker.add(3, this::glance);
    }

    /** One fault strikes a healthy network, and lasts until the user is told to end it. */
    void outage() {
        int culprit = walker.any(story.members());
        Fault fault =
                walker.any(Stream.concat(OF_MACHINE.stream(), OF_AGENT.stream()).toList());
        story.site.stage.await("all flows work before the outage", MENDING, this::allFlow);
        walker.harm(culprit, fault);
        story.pass(Chronicle.MENDING_MILLIS);
        judge.namesOnly(culprit, OF_MACHINE.contains(fault));
        walker.requireTruth();
        transcript.setLength(0);
        mend(() -> !story.now().has(culprit, Condition.of(fault)) && story.site.stage.within(MENDING, this::allFlow));
    }

    /** Those that reach nobody else do not learn of a hub's new address by themselves. */
    void follow(Machine hub) {
        BooleanSupplier isFound = () -> story.site.stage.within(MENDING, () -> allReach(hub));
        if (!isFound.getAsBoolean()) {
            moved = Optional.of(hub);
            transcript.setLength(0);
            mend(isFound);
            moved = Optional.empty();
        }
    }

    private boolean allFlow() {
        return story.members().stream().map(story.site::machine).allMatch(this::allReach);
    }

    private boolean allReach(Machine target) {
        return story.members().stream()
                .map(story.site::machine)
                .allMatch(from -> from.equals(target) || from.pings(target));
    }

    @Override
    protected Map<String, Machine> atHand() {
        Map<String, Machine> machines = new LinkedHashMap<>();
        story.members().stream()
                .sorted(Comparator.reverseOrder())
                .filter(node -> !story.now().has(node, Condition.POWERLESS, Condition.ASLEEP, Condition.PAUSED))
                .forEach(node -> machines.put(story.site.name(node), story.site.machine(node)));
        return machines;
    }

    @Override
    protected List<String> names() {
        return story.members().stream().map(story.site::name).toList();
    }

    @Override
    protected boolean holds(String condition, String reader) {
        return moved.filter(hub -> condition.equals("If " + hub + " runs at a new ADDRESS"))
                .isPresent();
    }

    @Override
    protected boolean attend(String machine) {
        return end(machine, OF_MACHINE);
    }

    @Override
    protected boolean paste(String machine, String command) {
        if (command.matches("weft (up|agent)")) {
            return end(machine, OF_AGENT);
        } else if (!command.startsWith("weft locate")) {
            return false;
        }
        Machine here = Objects.requireNonNull(atHand().get(machine));
        String address = PathMoves.addressFor(WorldStage.node(here), WorldStage.node(moved.orElseThrow()));
        assertThat(weft(here, "", command.substring("weft ".length()).replace("ADDRESS", address))
                        .exitCode())
                .as(transcript::toString)
                .isZero();
        return true;
    }

    private boolean end(String machine, List<Fault> faults) {
        for (int node : story.members()) {
            for (Fault fault : faults) {
                if (story.site.name(node).equals(machine) && story.now().has(node, Condition.of(fault))) {
                    story.note("the user is sent to " + machine, List.of(), now -> now, () -> {});
                    walker.mend(node, fault);
                    return true;
                }
            }
        }
        return false;
    }
}
