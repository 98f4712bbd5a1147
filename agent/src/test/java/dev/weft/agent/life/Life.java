package dev.weft.agent.life;

import static dev.weft.agent.truth.Chronicle.HOOK_MILLIS;

import dev.weft.agent.access.Machines;
import dev.weft.agent.access.Network;
import dev.weft.agent.access.Walk;
import dev.weft.agent.path.PathMoves;
import dev.weft.agent.story.Machine;
import dev.weft.agent.story.WorldStage;
import dev.weft.agent.truth.Site;
import dev.weft.agent.truth.Story;
import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Place;
import dev.weft.controlplane.planes.PlaneKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The life of one network in the world. An owner founds it with a phrase, and lets in a server, phones and perhaps an
 * office, all of which the judge of access knows. A relay and some machines behind NATs join them. Then chapters follow
 * each other: a user ends one outage, faults pile up and end, the network rests, and the owners take an episode of
 * decisions.
 */
final class Life implements AutoCloseable {
    private static final int CHAPTERS = 2;
    private static final int STEPS = 15;
    private static final String CLOUD = "cloud";

    final Story story;
    final Walker walker;

    private final WorldStage stage;
    private final Owners owners;
    private final Weather weather;
    private final Paths paths;
    private final Caretaker user;

    /** Every third seed has public machines only, between which the manual promises most, and soonest. */
    Life(Path folder, long seed) {
        stage = new WorldStage(folder, seed);
        try {
            boolean hasNats = seed % 3 != 0;
            Walk.Size size = seed % 8 == 0 ? Walk.Size.OFFICE : seed % 8 == 3 ? Walk.Size.ONE : Walk.Size.TWO;
            List<String> roamers =
                    size == Walk.Size.OFFICE ? List.of("home", "laptop") : List.of("home", "laptop", "nas");
            stage.world.setRoundTrip(Duration.ofMillis(stage.world.random().nextInt(2, 100)));
            PathMoves moves = new PathMoves(stage.world);
            List<Machine> all = new ArrayList<>();
            Network network = new Network(new Machines(stage) {
                @Override
                protected Machine create(String label, String hostName) {
                    Machine machine = label.equals(CLOUD)
                            ? Paths.hub(stage, label)
                            : roamers.contains(label)
                                    ? roamer(label, hasNats ? moves.nextPlace() : stage.world.place(Kind.PUBLIC))
                                    : super.create(label, hostName);
                    all.add(machine);
                    return machine;
                }
            });
            Walk decisions = new Walk(network, size);
            int cloud = all.size() + 1;
            String founder = all.get(0).toString();
            Stream.concat(Stream.of(CLOUD), roamers.stream()).forEach(label -> network.add(label, founder, ""));
            stage.pass(Duration.ofMillis(HOOK_MILLIS));

            story = new Story(new Site(stage, all, all.subList(cloud - 1, all.size())));
            List<Integer> own = IntStream.rangeClosed(cloud, all.size()).boxed().toList();
            // The judge of access must know of the restores and the clocks of those who sign, and draws them itself.
            walker = new Walker(story, seed, own::contains);
            weather = new Weather(stage.world, story, walker, own);
            user = new Caretaker(story, walker);
            paths = new Paths(stage.world, story, walker, user, moves, own, hasNats);
            owners = new Owners(stage, story, network, decisions, all, own, seed);
            story.add(paths);
            story.add(owners);
            user.join();
            Questions.addTo(walker, story);
        } catch (RuntimeException | AssertionError e) {
            stage.close();
            throw e;
        }
    }

    private Machine roamer(String name, Place place) {
        Machine machine = stage.machine(name, place);
        return machine.configure(Site.hook(machine));
    }

    void live() {
        for (int chapter = 0; chapter < CHAPTERS; chapter++) {
            owners.noteWhatReachesTheLan();
            user.outage();
            walker.useAnyPlane();
            walker.stir(STEPS);
            weather.setClockRight();
            paths.tempt();
            walker.rest();
            walker.use(PlaneKind.GOSSIP);
            owners.episode();
            walker.requireTruth();
        }
        paths.judgeToTheEnd();
    }

    /** The same for each run of a seed. */
    long fingerprint() {
        return stage.world.fingerprint();
    }

    @Override
    public void close() {
        stage.close();
    }
}
