package dev.weft.agent.life;

import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.story.WorldStage;
import dev.weft.agent.truth.Condition;
import dev.weft.agent.truth.HistoryJudge;
import dev.weft.agent.truth.Site;
import dev.weft.agent.truth.Story;
import dev.weft.agent.world.Node;
import dev.weft.agent.world.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** The faults that only the world has: loss, delay, one-way cuts, sleep, wrong clocks and disks that are reset. */
public final class Weather {
    private static final List<Duration> WRONG_BY =
            List.of(Duration.ofMinutes(4), Duration.ofHours(3), Duration.ofDays(40), Duration.ofDays(3_650));

    private final World world;
    private final Story story;
    private final Walker walker;
    private final SplittableRandom random;

    /** The one machine with a bad clock, since nothing that it dates can be judged afterwards. */
    private final int unpunctual;

    /** The one machine that boots from the same disk again and again. */
    private final int forgetful;

    private final HistoryJudge history;

    /** The machines whose packets suffer, by the trouble that causes it. */
    private final Map<String, List<Integer>> lossy = new HashMap<>();

    Weather(World world, Story story, Walker walker, List<Integer> bystanders) {
        this.world = world;
        this.story = story;
        this.walker = walker;
        random = walker.random;
        unpunctual = walker.any(bystanders);
        forgetful = walker.any(bystanders);
        history = new HistoryJudge(story, unpunctual, bystanders);
        story.add(history);
        walker.add(1, this::lose);
        walker.add(1, this::delay);
        walker.add(2, this::cutOneWay);
        walker.add(2, this::sleep);
        walker.add(3, this::setClock);
        walker.add(3, this::bootWithAnotherClock);
        walker.add(3, this::bootFromTheSameDisk);
    }

    private Node node(int number) {
        return WorldStage.node(story.site.machine(number));
    }

    private List<Integer> all() {
        return IntStream.rangeClosed(Site.COORDINATOR, story.now().size())
                .boxed()
                .toList();
    }

    private void lose() {
        int percent = random.nextInt(5, 31);
        walker.trouble(
                "loss",
                () -> spoil("loss", percent + " % are lost", all(), () -> world.lose(percent)),
                () -> spoil("loss", "nothing is lost", List.of(), () -> world.lose(0)));
    }

    private void delay() {
        Duration usual = world.roundTrip();
        Duration slow = Duration.ofMillis(random.nextInt(200, 2_001));
        walker.trouble(
                "delay",
                () -> spoil("delay", "round trips take " + slow, all(), () -> world.setRoundTrip(slow)),
                () -> spoil("delay", "round trips take " + usual, List.of(), () -> world.setRoundTrip(usual)));
    }

    /** A machine is not heard or does not hear, with one other or with all. */
    private void cutOneWay() {
        int one = walker.any(story.members());
        int other = walker.any(story.members());
        boolean isMute = random.nextBoolean();
        BiPredicate<Node, Node> between =
                (near, far) -> near.equals(node(one)) && (one == other || far.equals(node(other)));
        String text = node(one)
                + (isMute ? " is not heard by " : " does not hear ")
                + (one == other ? "anybody" : node(other));
        walker.cut(
                () -> spoil(
                        "cut",
                        text,
                        List.of(one, other),
                        () -> world.cut((from, to) -> isMute ? between.test(from, to) : between.test(to, from))),
                () -> spoil("cut", "the one-way cut ends", List.of(), () -> world.cut((from, to) -> false)));
    }

    private void spoil(String trouble, String text, List<Integer> nodes, Runnable deed) {
        List<Integer> before = Objects.requireNonNullElse(lossy.put(trouble, nodes), List.of());
        List<Integer> after = lossy.values().stream().flatMap(List::stream).toList();
        story.note(
                text, before, now -> now.with(before, Condition.LOSSY, false).with(after, Condition.LOSSY, true), deed);
    }

    private void sleep() {
        int number = walker.anyActing();
        if (story.now().isOnline(number)) {
            walker.trouble(number + " sleeps", () -> setAsleep(number, true), () -> setAsleep(number, false));
        }
    }

    private void setAsleep(int number, boolean isOn) {
        Node node = node(number);
        story.note(
                node + (isOn ? " sleeps" : " wakes"),
                List.of(number),
                now -> now.with(number, Condition.ASLEEP, isOn),
                isOn ? node::sleep : node::wake);
    }

    private boolean isClockWrong() {
        return story.now().has(unpunctual, Condition.AHEAD, Condition.BEHIND);
    }

    private void setClock() {
        if (isClockWrong()) {
            setClockRight();
        } else {
            setClock(story, unpunctual, walker.any(WRONG_BY).multipliedBy(random.nextBoolean() ? 1 : -1));
        }
    }

    /** An agent prunes when it starts. */
    private void bootWithAnotherClock() {
        reboot(unpunctual, () -> {
            history.release();
            setClock();
        });
    }

    /** The first boot of all takes the image. At the second, the link comes up after the agent. */
    private void bootFromTheSameDisk() {
        reboot(forgetful, () -> story.backUpOrRestore(forgetful));
        story.pass(random.nextLong(10_000));
        reboot(forgetful, () -> {
            story.backUpOrRestore(forgetful);
            walker.harm(forgetful, Fault.UNPLUGGED);
        });
    }

    private void reboot(int number, Runnable meanwhile) {
        if (story.now().acts(number) && story.now().isOnline(number)) {
            story.begin(number, Fault.POWERLESS);
            meanwhile.run();
            story.pass(random.nextLong(3_000));
            story.end(number, Fault.POWERLESS);
        }
    }

    void setClockRight() {
        if (isClockWrong()) {
            setClock(story, unpunctual, Duration.ZERO);
        }
    }

    public static void setClock(Story story, int number, Duration ahead) {
        Node node = WorldStage.node(story.site.machine(number));
        story.note(
                node + "'s clock is ahead by " + ahead,
                List.of(number),
                now -> now.with(number, Condition.AHEAD, ahead.compareTo(Duration.ZERO) > 0)
                        .with(number, Condition.BEHIND, ahead.isNegative()),
                () -> node.setClock(ahead));
    }
}
