package dev.weft.agent.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.access.Machines.Port;
import dev.weft.agent.story.Machine;
import dev.weft.agent.testing.OpenRules;
import dev.weft.agent.world.Printed;
import dev.weft.program.client.HttpReply;
import dev.weft.program.client.SocketExchange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.MissingNode;

/** What the manual lets people do with {@link Machines}, and what they can see of the outcome. */
public final class Network implements AutoCloseable {
    /** The time within which a tunnel replaces a session that its other end has dropped. */
    static final Duration NEW_SESSION = Duration.ofSeconds(20);

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration ANSWER_WITHIN = Duration.ofMinutes(2);

    private final Machines machines;
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, String> ids = new HashMap<>();
    private final Map<String, String> addresses = new HashMap<>();
    private final StringBuilder transcript = new StringBuilder();
    private String phrase = "";

    public Network(Machines machines) {
        this.machines = machines;
    }

    public Machines machines() {
        return machines;
    }

    /** The commands so far, with all that they printed. */
    public String transcript() {
        return transcript.toString();
    }

    public void found(String founder) {
        Path words = machines.files().resolve("phrase");
        run(founder, "init --network office --range 10.86.0.0/16 --no-start --recovery-file " + words);
        try {
            phrase = Files.readString(words);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        start(founder, founder);
    }

    /** Invites a machine with these options, and lets it join under its label. */
    public void add(String machine, String inviter, String options) {
        join(machine, machine, run(inviter, ("invite " + options).strip()).out());
        assertThat(isAdmitted(machine, inviter)).as(transcript()).isTrue();
    }

    /** Returns whether the machine took the token. The members may still refuse it. */
    public boolean join(String machine, String name, String token) {
        machines.get(machine, name);
        boolean isEnrolled = attempt(machine, token, "join - --no-start").succeeded();
        if (isEnrolled) {
            start(machine, name);
        }
        return isEnrolled;
    }

    /** A life has members besides those of its walk. */
    boolean hasOnly(String machine) {
        return names.keySet().equals(Set.of(machine));
    }

    /** Starts or restarts the agent under a name. */
    public void start(String machine, String name) {
        machines.stop(machine);
        names.put(machine, name);
        machines.start(machine, name);
        machines.settle();
        ids.put(machine, status(machine).at("/node/id").asString());
    }

    public void stop(String machine) {
        note("(" + machine + " is off)");
        machines.stop(machine);
    }

    public void backUp(String machine) {
        machines.stop(machine);
        machines.backUp(machine);
        start(machine, name(machine));
    }

    public void restore(String machine) {
        note("(" + machine + " is restored)");
        machines.stop(machine);
        machines.restore(machine);
        start(machine, name(machine));
    }

    /** Cuts each group off from the other groups and from the rest. */
    public void partition(List<Set<String>> groups) {
        note(groups.isEmpty() ? "(healed)" : "(cut off: " + groups + ")");
        machines.partition(groups);
        machines.settle();
    }

    public void cutOff(String... group) {
        partition(List.of(Set.of(group)));
    }

    public void heal() {
        partition(List.of());
    }

    public void pass(Duration time) {
        note("(" + time.toSeconds() + " s pass)");
        machines.pass(time);
        machines.settle();
    }

    /** A time for {@code --since}: later than all that was signed, and earlier than all that will be. */
    public String moment() {
        machines.pass(Duration.ofSeconds(2));
        String moment = machines.now().truncatedTo(ChronoUnit.SECONDS).toString();
        machines.pass(Duration.ofSeconds(2));
        return moment;
    }

    /**
     * Runs a command that may be refused, and lets the network settle. {@code recover} and {@code replace} are given
     * the phrase.
     */
    public Printed attempt(String machine, String line) {
        return attempt(machine, line.matches("(recover|replace)( .*)?") ? phrase : "", line);
    }

    private Printed attempt(String machine, String input, String line) {
        return attempt(machine, line, arguments -> machines.weft(machine, input, arguments));
    }

    /** The agent is killed once it has signed something. {@link Machines#runs} tells whether it came to that. */
    public Printed attemptUntilKilled(String machine, String line) {
        return attempt(machine + " (to be killed)", line, arguments -> machines.killed(machine, arguments));
    }

    /** Decides from a device, in the console of an owner. */
    public Printed attemptFrom(String device, String owner, String line) {
        return attempt(
                device + " via " + owner, line, arguments -> machines.inConsole(device, id(device), owner, arguments));
    }

    private Printed attempt(String where, String line, Function<List<String>, Printed> command) {
        Printed printed = command.apply(List.of(line.split(" ", -1)));
        note(where + "$ weft " + line + (printed.succeeded() ? "" : "   (failed)") + "\n"
                + printed.all().replaceAll("\\S{150,}", "TOKEN").indent(4).stripTrailing());
        if (!line.endsWith("--dry-run")) {
            machines.settle();
        }
        return printed;
    }

    private void note(String text) {
        transcript.append(text).append('\n');
    }

    public Printed run(String machine, String line) {
        Printed printed = attempt(machine, line);
        assertThat(printed.succeeded()).as(this::transcript).isTrue();
        return printed;
    }

    /** Writes a file of rules, and returns its path. */
    public String file(String... lines) {
        return fileAsItIs(OpenRules.of(lines).lines().toArray(String[]::new));
    }

    /** The same without a line that is not among these. */
    String fileAsItIs(String... lines) {
        note("(the file says: " + String.join("; ", lines) + ")");
        try {
            return Files.writeString(machines.files().resolve("office.rules"), String.join("\n", lines) + "\n")
                    .toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The lines that {@code weft rules} prints, without its comments. */
    public List<String> rules(String machine) {
        return machines.weft(machine, "", List.of("rules"))
                .out()
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    /** The present rules; where two versions clash, the first. */
    List<String> resolvedRules(String machine) {
        return String.join("\n", rules(machine))
                .replaceAll("(?ms)^=======$.*?^>>>>>>>[^\n]*|^<<<<<<<[^\n]*", "")
                .lines()
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** A file with the present rules and these lines. */
    public String fileWith(String machine, String... lines) {
        return file(Stream.concat(rules(machine).stream(), Stream.of(lines)).toArray(String[]::new));
    }

    /** Runs {@code guest add} or {@code guest renew}, and gives the device its file. */
    public Printed connect(String device, String owner, String line) {
        return connect(device, owner, line, whole -> attempt(owner, whole));
    }

    Printed connect(String device, String owner, String line, Function<String, Printed> command) {
        Path file = machines.files().resolve(device + ".conf");
        Printed printed = command.apply(line + " --output " + file);
        if (printed.succeeded()) {
            machines.connect(device, file);
            addresses.put(device, GuestFile.read(file).address());
            ids.put(device, whois(device, owner).path("id").asString());
        }
        return printed;
    }

    public String name(String machine) {
        return Objects.requireNonNull(names.get(machine), machine);
    }

    public String id(String device) {
        return Objects.requireNonNull(ids.get(device), device);
    }

    /** The device's IPv4 address in the mesh; empty as long as it has never had one. */
    public String address(String device) {
        if (!addresses.containsKey(device) && machines.runs(device)) {
            JsonNode node = status(device).path("node");
            if (node.path("standing").asString().equals("member") && node.hasNonNull("meshIp4")) {
                addresses.put(device, node.path("meshIp4").asString());
            }
        }
        return addresses.getOrDefault(device, "");
    }

    public JsonNode status(String machine) {
        return get(machine, "/v1/status");
    }

    /** The codes of the findings that {@code weft status} shows. */
    public List<String> findings(String machine) {
        return status(machine).path("findings").findValuesAsString("code");
    }

    /** The answer of a machine's agent; missing if it refuses. */
    public JsonNode get(String machine, String path) {
        HttpReply reply = request(machine, path, "Accept: application/json");
        return reply.status() == 200 ? JSON.readTree(reply.body()) : MissingNode.getInstance();
    }

    private HttpReply request(String machine, String path, String header) {
        Machine asked = machines.get(machine);
        byte[] request = SocketExchange.request("GET", path, new byte[0], header, "Connection: close");
        return asked.ask(client -> {
            try {
                return SocketExchange.run(asked.socket(), request, ANSWER_WITHIN);
            } catch (IOException e) {
                throw new UncheckedIOException(machine + " does not answer after\n" + transcript, e);
            }
        });
    }

    private JsonNode whois(String device, String server) {
        return address(device).isEmpty()
                ? MissingNode.getInstance()
                : get(server, "/v1/whois?address=" + address(device));
    }

    /** The tags that a service on the server is told; empty if its agent does not vouch for the device. */
    public Optional<Set<String>> tags(String device, String server) {
        JsonNode caller = whois(device, server);
        Set<String> tags = new TreeSet<>();
        caller.path("tags").forEach(tag -> tags.add(tag.asString()));
        return caller.path("id").asString().equals(id(device)) ? Optional.of(tags) : Optional.empty();
    }

    public boolean isAdmitted(String device, String server) {
        return tags(device, server).isPresent();
    }

    /** Whether a proxy on the server that asks for the tag lets the device in. */
    public boolean isLetIn(String device, String server, String tag) {
        return isAdmitted(device, server)
                && request(server, "/v1/auth/tag:" + tag, "X-Weft-Address: " + address(device))
                                .status()
                        == 200;
    }

    public boolean reaches(String device, String machine, int port) {
        return reaches(device, new Port(machine, port, false));
    }

    /** If one end of a tunnel has dropped the session, WireGuard on the other notices that after 15 s. */
    public boolean comesToReach(String device, String machine, int port) {
        Instant end = machines.now().plus(NEW_SESSION);
        while (machines.now().isBefore(end)) {
            if (reaches(device, machine, port)) {
                return true;
            }
            machines.pass(Duration.ofSeconds(1));
        }
        return false;
    }

    public boolean reachesInLan(String device, String machine, int port) {
        return reaches(device, new Port(machine, port, true));
    }

    private boolean reaches(String device, Port port) {
        return machines.reachable(Map.of(device, List.of(port))).get(device).contains(port);
    }

    @Override
    public void close() {
        machines.close();
    }
}
