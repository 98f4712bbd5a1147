package dev.weft.bench.membership;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Real Serf agents, each in a process of its own. */
final class SerfFleet implements Fleet {
    private static final Duration FIRST_LIMIT = Duration.ofSeconds(20);

    private final Path folder;
    private final int nodes;
    private final String profile;
    private final Journal journal = new Journal();
    private final SerfLog log = new SerfLog();
    private final Children children = new Children();
    private int made;

    SerfFleet(Path folder, int nodes, String profile) {
        this.profile = profile;
        this.folder = folder;
        this.nodes = nodes;
        this.made = nodes;
    }

    @Override
    public String addressOf(String name) {
        int index = Integer.parseInt(name.substring(1));
        return "198.18." + (100 + index / 200) + "." + (1 + index % 200);
    }

    private String rpc(String name) {
        return "-rpc-addr=" + addressOf(name) + ":7373";
    }

    private void spawn(String name) {
        log.forget(name);
        List<String> command = new ArrayList<>(List.of(
                "serf",
                "agent",
                "-profile=" + profile,
                "-node=" + name,
                "-bind=" + addressOf(name) + ":7946",
                rpc(name)));
        if (!name.equals("n0")) {
            command.add("-join=" + addressOf("n0") + ":7946");
        }
        children.put(
                name,
                Child.start(
                        name,
                        command,
                        folder.resolve(name + ".log"),
                        line -> log.read(name, line, System.currentTimeMillis()).ifPresent(journal::add)));
    }

    @Override
    public Journal journal() {
        return journal;
    }

    /** The first agent must be running before others can join it, so Serf's measured start covers all nodes but one. */
    @Override
    public void prepare() throws InterruptedException {
        spawn("n0");
        if (!journal.await(0, FIRST_LIMIT, said -> !said.isEmpty())) {
            throw new IllegalStateException("serf does not start; see " + folder + "/n0.log");
        }
    }

    @Override
    public long startAll() {
        long at = System.currentTimeMillis();
        for (int index = 1; index < nodes; index++) {
            spawn("n" + index);
        }
        return at;
    }

    @Override
    public List<String> running() {
        return children.running();
    }

    @Override
    public Children children() {
        return children;
    }

    @Override
    public long restart(String name) {
        long at = System.currentTimeMillis();
        spawn(name);
        return at;
    }

    @Override
    public long leave(String name) {
        long at = System.currentTimeMillis();
        Child.start("leave-" + name, List.of("serf", "leave", rpc(name)), folder.resolve("leave.log"), line -> {});
        return at;
    }

    @Override
    public String replace(String name) throws InterruptedException {
        children.awaitEnd(name);
        String fresh = "n" + made++;
        spawn(fresh);
        return fresh;
    }

    @Override
    public Map<String, Long> pids() {
        Map<String, Long> pids = new LinkedHashMap<>();
        running().forEach(name -> pids.put(name, children.get(name).pid()));
        return pids;
    }

    @Override
    public Map<String, Long> counters() {
        return Map.of();
    }

    @Override
    public void close() {
        children.endAll();
    }
}
