package dev.weft.agent.path;

import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A walk of a hub and five machines, with {@link PathMoves} and the {@link PathJudge} alone. */
class PathWalkTest extends PathScenario {
    PathWalkTest(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void everyPairFindsItsBestPathAndKeepsIt() {
        SplittableRandom random = world.random();
        PathMoves moves = new PathMoves(world);
        System.out.println(moves.drawRoundTrip());
        Node hub = add("hub", Kind.DUAL_STACK, HUB);
        while (members.size() < 6) {
            join("m" + members.size(), moves.nextPlace(), "");
            world.run(Duration.ofSeconds(10));
        }
        for (int episode = 0; episode < 3; episode++) {
            world.lose(random.nextBoolean() ? 0 : 10);
            for (int events = episode == 0 ? 0 : 4; events > 0; events--) {
                Node node = members.get(random.nextInt(1, members.size()));
                System.out.println(
                        switch (random.nextInt(6)) {
                            case 0 -> moves.rotateKey(node);
                            case 1 -> moves.rebootRouter(node);
                            case 2 -> moves.useSecondUplink(node);
                            case 3 -> moves.moveHub(hub, HUB_NAME);
                            default -> moves.move(node, members);
                        });
                world.run(Duration.ofMillis(random.nextInt(20_000)));
            }
            world.lose(0);
            System.out.println(moves.disturbTraffic(members));
            System.out.println(moves.shareVpn(members));
            System.out.println(moves.renumberRouter(members));
            moves.locateHubs(members);
            PathJudge judge = new PathJudge(world, members);
            judge.pathsAreFound();
            moves.stopTraffic();
            judge.pathsAreKept();
            if (episode == 1) {
                judge.freshStartIsNoBetter();
            }
        }
    }
}
