package dev.weft.agent.story;

import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import dev.weft.agent.world.Place;
import dev.weft.agent.world.World;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The {@link Stage} in virtual time. {@link #world} and {@link #node} offer what no lab can do. */
public final class WorldStage implements Stage {
    public final World world;

    private final Place lan;

    public WorldStage(Path folder, long seed) {
        world = new World(folder, seed);
        lan = world.place(Kind.EASY);
    }

    public static Node node(Machine machine) {
        return ((WorldMachine) machine).node;
    }

    @Override
    public Machine machine(String name, Kind kind) {
        return machine(name, world.place(kind));
    }

    public Machine machine(String name, Place place) {
        return new WorldMachine(world, world.machine(name, place));
    }

    @Override
    public Machine machineInLan(String name) {
        WorldMachine machine = new WorldMachine(world, world.machine(name, lan));
        machine.addUplink();
        return machine;
    }

    @Override
    public Map<String, String> coordinate(Machine host, Machine member) {
        return ((WorldMachine) host).coordinate(node(member));
    }

    @Override
    public void split(List<Set<Machine>> groups) {
        List<Set<Node>> sides = groups.stream()
                .map(group -> group.stream().map(WorldStage::node).collect(Collectors.toSet()))
                .toList();
        world.cut((from, to) -> sides.stream().anyMatch(side -> side.contains(from) != side.contains(to)));
    }

    @Override
    public Map<Machine, Set<InetSocketAddress>> reachable(Map<Machine, List<InetSocketAddress>> ports) {
        return WorldMachine.reachable(world, ports);
    }

    @Override
    public Path files() {
        return world.folder();
    }

    @Override
    public long millis() {
        return world.wallMillis();
    }

    @Override
    public Duration slack() {
        return Duration.ZERO;
    }

    @Override
    public void pass(Duration time) {
        world.run(time);
    }

    @Override
    public void close() {
        world.close();
    }
}
