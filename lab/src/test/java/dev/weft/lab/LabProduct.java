package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.Call;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.json.GuestJson;
import dev.weft.agent.http.json.GuestsJson;
import dev.weft.agent.http.json.InviteJson;
import dev.weft.agent.http.json.InviteRequestJson;
import dev.weft.agent.http.json.LedgerJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.NamesJson;
import dev.weft.agent.http.json.RecoveryJson;
import dev.weft.agent.http.json.RecoveryRequestJson;
import dev.weft.agent.http.json.RevocationJson;
import dev.weft.agent.http.json.RevocationRequestJson;
import dev.weft.agent.http.json.RoleRequestJson;
import dev.weft.agent.http.json.RolesJson;
import dev.weft.agent.http.json.RoutesJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.routing.GuestConfiguration;
import dev.weft.agent.rules.AccessJson;
import dev.weft.agent.rules.RulesJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.agent.testing.OpenRules;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.walk.Model;
import dev.weft.controlplane.walk.Numbering;
import dev.weft.controlplane.walk.Product;
import dev.weft.controlplane.walk.Walk;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Real agents, guests with wg-quick and a LAN, as a {@link Product}. It decides and reads over HTTP, as the commands
 * and the page do.
 */
final class LabProduct implements Product, AutoCloseable {
    private static final int FIRST_DEVICE = Walk.HOSTS + 1;
    private static final int LAN_HOST = FIRST_DEVICE + Walk.DEVICES;

    private final RecoveryPhrase phrase = RecoveryPhrase.random(new Random(1));
    private final LivingNetwork network;
    private final Sites sites;
    private final Numbering numbering = new Numbering();
    private final Map<Integer, Integer> hosts = new HashMap<>(Map.of(1, 1));
    private final Map<Integer, StatusJson.NodeJson> identities = new HashMap<>();
    private final Map<Integer, String> configurations = new HashMap<>();
    private final Map<String, String> guestAddresses = new HashMap<>();

    /** What runs on each guest's device. A removed guest goes on trying. */
    private final Map<Integer, Model.Guest> connected = new HashMap<>();

    private final List<Process> servers = new ArrayList<>();

    LabProduct(Path scratch) throws IOException {
        this.network = new LivingNetwork("product", LAN_HOST, scratch, Launcher.find(), phrase);
        this.sites = new Sites(network);
        try {
            sites.lan(LAN_HOST, "192.168.1.20/24", "192.168.1.21/24", "203.0.113.9/32", "203.0.113.10/32");
            sites.plug(Model.SITE, LAN_HOST, Model.ROUTER_ADDRESS + "/24");
            sites.sh(Model.SITE, "ip route replace default via 192.168.1.20");
            for (int host = FIRST_DEVICE; host <= LAN_HOST; host++) {
                servers.add(LabPorts.open(network.lab, host, List.of(), Model.PORTS.get(0), Model.PORTS.get(1)));
            }
            register(1, true);
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    private int host(int machine) {
        return Objects.requireNonNull(hosts.get(machine));
    }

    private AgentClient agent(int machine) {
        return network.agent(host(machine));
    }

    private StatusJson.NodeJson identity(int machine) {
        return Objects.requireNonNull(identities.get(machine));
    }

    private void register(int machine, boolean hasOwnPlace) {
        StatusJson.NodeJson own = network.status(host(machine)).node();
        identities.put(machine, own);
        numbering.machine(own.id(), machine);
        if (hasOwnPlace) {
            numbering.place(name(machine), Objects.requireNonNull(own.meshIp4()), machine);
        }
    }

    @Override
    public String word(int machine) {
        return identity(machine).id();
    }

    @Override
    public String name(int machine) {
        return Objects.requireNonNull(identity(machine).name());
    }

    @Override
    public String invite(int owner, List<String> tags) {
        return agent(owner)
                .post("/v1/invites", Map.of("tags", tags), InviteJson.class)
                .token();
    }

    @Override
    public void join(Model.Machine machine, String token) {
        hosts.put(machine.number(), machine.host());
        Reboot.withoutAgent(network, sites, machine.host());
        network.enrol(machine.host(), token, called("node" + machine.number()));
        network.start(machine.host());
        network.await(
                machine.host(),
                "it has announced itself",
                () -> String.valueOf(network.status(machine.host()).node().name())
                        .startsWith("node"));
        register(machine.number(), machine.place() == machine.number());
    }

    private static String called(String name) {
        return "name = \"" + name + "\"";
    }

    @Override
    public void configure(int owner, Model.Guest guest, boolean exists) {
        PrivateKey32 key = PrivateKey32.random(Entropy.secure());
        String publicKey = new BouncyCastleCrypto().agreementPublicKey(key).toString();
        GuestsJson.Added added = agent(owner)
                .post(
                        exists ? "/v1/guests/" + guest.name() + "/renew" : "/v1/guests",
                        new GuestsJson.Request(
                                guest.name(),
                                publicKey,
                                word(guest.gateway()),
                                null,
                                guest.tags(),
                                guest.exit(),
                                "198.18.0." + host(guest.gateway()),
                                false),
                        GuestsJson.Added.class);
        numbering.configuration(publicKey, guest.configuration());
        configurations.put(guest.configuration(), GuestConfiguration.withKey(added.configuration(), key));
        String address = added.guest().addresses().get(0);
        assertThat(guestAddresses.computeIfAbsent(guest.name(), name -> address))
                .as("a renewed guest's address")
                .isEqualTo(address);
    }

    @Override
    public void retag(int owner, Model.Guest guest) {
        agent(owner).post("/v1/guests/" + guest.name(), new GuestsJson.Change(null, guest.tags()), GuestsJson.class);
    }

    @Override
    public void removeGuest(int owner, String name) {
        agent(owner).delete("/v1/guests/" + name, GuestsJson.class);
    }

    private void route(int machine, String path, @Nullable String range, @Nullable String node) {
        agent(machine).post(path, new RoutesJson.Request(range, node, null, null), RoutesJson.class);
    }

    @Override
    public void offer(int router, String range) {
        route(router, "/v1/routes", range, null);
    }

    @Override
    public void approve(int owner, int router, String range, boolean isApproved) {
        route(owner, isApproved ? "/v1/routes/approve" : "/v1/routes/remove", range, word(router));
    }

    @Override
    public void useExit(int machine, int exit) {
        route(machine, "/v1/exit", null, word(exit));
    }

    @Override
    public void name(int owner, String name, @Nullable String address) {
        if (address == null) {
            agent(owner).delete("/v1/names/" + name, NamesJson.class);
        } else {
            agent(owner).post("/v1/names", Map.of("name", name, "addresses", List.of(address)), NamesJson.class);
        }
    }

    @Override
    public String resolveWhileClaimed(int machine, String name) {
        int host = host(machine);
        network.configure(host, called(name));
        network.settle(List.of(host));
        // A successor cannot change its name.
        String label = Objects.requireNonNull(
                        agent(machine).get("/v1/members", MembersJson.class).hostNames())
                .get(word(machine));
        network.await(
                host,
                "the hosts file follows",
                () -> sites.sh(host, "cat /etc/hosts").contains(" " + label + " "));
        String address = sites.sh(host, "getent ahostsv4 " + name + ".weft | head -n 1 | cut -d ' ' -f 1")
                .strip();
        network.configure(host, called("node" + machine));
        return address;
    }

    @Override
    public void sign(int owner, String rules) {
        agent(owner).post("/v1/rules", new RulesRequestJson(OpenRules.of(rules), null, null), RulesJson.class);
    }

    @Override
    public long lastEntry(int machine) {
        return agent(machine).get("/v1/ledger?limit=1000&author=" + word(machine), LedgerJson.class).entries().stream()
                .mapToLong(entry ->
                        Long.parseLong(entry.entry().substring(entry.entry().indexOf('/') + 1)))
                .max()
                .orElseThrow();
    }

    private List<Previewed> preview(int machine, Call<?> request) {
        return agent(machine).ask(request.preview()).changes().stream()
                .map(change -> numbering.previewed(change.kind(), change.id(), change.subject()))
                .toList();
    }

    private static @Nullable Long boxed(OptionalLong cut) {
        return cut.isPresent() ? Long.valueOf(cut.getAsLong()) : null;
    }

    @Override
    public List<Previewed> revoke(int owner, int target, OptionalLong cut, List<String> restore) {
        RevocationRequestJson request = new RevocationRequestJson(word(target), boxed(cut), null, restore);
        List<Previewed> preview = preview(owner, Api.revoke(request));
        agent(owner).post("/v1/revocations", request, RevocationJson.class);
        return preview;
    }

    @Override
    public Replacement replace(int owner, int target, OptionalLong cut) {
        InviteRequestJson request = new InviteRequestJson(
                600L, 1, false, null, null, word(target), null, null, null, boxed(cut), null, null, null, null);
        List<Previewed> preview = preview(owner, Api.invite(request));
        return new Replacement(
                agent(owner).post("/v1/invites", request, InviteJson.class).token(), preview);
    }

    @Override
    public List<Previewed> setRole(int owner, int target, Role role) {
        RoleRequestJson request = new RoleRequestJson(word(target), role.word(), null);
        List<Previewed> preview = preview(owner, Api.setRole(request));
        agent(owner).post("/v1/roles", request, RolesJson.class);
        return preview;
    }

    @Override
    public List<Previewed> leave(int machine) {
        List<Previewed> preview = preview(machine, Api.leave());
        agent(machine).post("/v1/leave", Map.of(), StatusJson.class);
        network.await(host(machine), "its agent ends", () -> !network.runs(host(machine)));
        return preview;
    }

    @Override
    public List<Previewed> recover(int heir, int stolen, long cut) {
        RecoveryRequestJson request =
                new RecoveryRequestJson(phrase.reveal(), List.of(word(stolen)), cut, null, null, null);
        List<Previewed> preview = preview(heir, Api.recover(request));
        agent(heir).post("/v1/recovery", request, RecoveryJson.class);
        return preview;
    }

    @Override
    public void stop(int machine) {
        network.stop(host(machine));
    }

    @Override
    public void start(int machine) {
        network.start(host(machine));
    }

    @Override
    public void isolate(int machine) {
        if (machine == 0) {
            network.heal();
        } else {
            network.isolate(host(machine));
        }
    }

    @Override
    public Runnable backUp(int machine) {
        stop(machine);
        StateCopy backup = network.backUp(host(machine));
        start(machine);
        return () -> {
            Reboot.withoutAgent(network, sites, host(machine));
            backup.restore();
            start(machine);
        };
    }

    /** The page takes a member's rules as enforced once it is not among the unconfirmed. */
    @Override
    public void settle(List<Integer> machines) {
        List<String> ids = machines.stream().map(this::word).toList();
        network.settle(machines.stream().map(this::host).toList());
        network.await(
                host(machines.get(0)),
                machines + " confirm",
                () -> agent(machines.get(0)).get("/v1/rules", RulesJson.class).unconfirmed().stream()
                        .noneMatch(ids::contains));
        network.settle(machines.stream().map(this::host).toList());
    }

    @Override
    public SortedMap<String, String> lists(int machine) {
        SortedMap<String, String> lists = new TreeMap<>();
        MembersJson members = agent(machine).get("/v1/members", MembersJson.class);
        members.members().stream()
                .filter(member -> !List.of("left", "revoked").contains(member.status()))
                .forEach(member -> lists.put(
                        "member " + numbering.of(member.id()),
                        numbering.memberLine(
                                Role.of(member.role()).orElseThrow(),
                                member.tags(),
                                member.name(),
                                Objects.requireNonNull(member.meshIp4()))));
        List<GuestJson> guests =
                agent(machine).get("/v1/guests", GuestsJson.class).guests();
        assertThat(Objects.requireNonNullElse(members.guests(), List.<GuestJson>of()))
                .as("the page's guests")
                .extracting(GuestJson::name, GuestJson::state)
                .isEqualTo(guests.stream()
                        .map(guest -> tuple(guest.name(), guest.state()))
                        .toList());
        guests.forEach(guest -> lists.put(
                "guest " + guest.name(),
                numbering.guestLine(guest.state(), guest.publicKey(), guest.tags(), guest.exit())));
        agent(machine)
                .get("/v1/routes", RoutesJson.class)
                .routes()
                .forEach(route -> lists.put(
                        "route " + numbering.of(route.router().id()) + " " + route.range(),
                        Model.routeLine(route.approvedBy() != null)));
        agent(machine).get("/v1/names", NamesJson.class).names().stream()
                .filter(name -> !name.addresses().isEmpty())
                .forEach(name ->
                        lists.put("name " + name.name(), name.addresses().get(0)));
        return lists;
    }

    private static boolean isMachine(String party) {
        return party.matches("[0-9]+");
    }

    @Override
    public boolean explains(int machine, Model.Probe probe) {
        UnaryOperator<String> word = party -> isMachine(party) ? word(Integer.parseInt(party)) : party;
        try {
            return agent(machine)
                    .get(
                            "/v1/access?protocol=tcp&from=%s&to=%s&port=%d"
                                    .formatted(word.apply(probe.from()), word.apply(probe.to()), probe.port()),
                            AccessJson.class)
                    .allowed();
        } catch (RefusedException e) {
            assertThat(e).hasMessageContaining("route");
            return false;
        }
    }

    @Override
    public void assertPackets(Model model, Map<Model.Probe, Boolean> expected) {
        awaitExpelled(model);
        model.guests().forEach(this::connect);
        Map<Model.Probe, Boolean> all = new HashMap<>(expected);
        for (Model.Guest former : connected.values()) {
            if (model.guests().stream().noneMatch(guest -> guest.device() == former.device())) {
                model.machines()
                        .forEach(machine -> all.put(
                                new Model.Probe(former.name(), String.valueOf(machine.number()), Model.PORTS.get(0)),
                                false));
            }
        }
        Set<Model.Probe> missing =
                all.keySet().stream().filter(all::get).collect(Collectors.toCollection(HashSet::new));
        Set<Model.Probe> allowed = Set.copyOf(missing);
        Deadline.of(LabWait.SOON).until(() -> {
            Set<Model.Probe> passed = passing(all.keySet());
            assertThat(passed).as("what passes").isSubsetOf(allowed);
            missing.removeAll(passed);
            if (!missing.isEmpty()) {
                // A device learns only by a new handshake that its gateway has lost the session.
                List.copyOf(connected.values()).forEach(this::restart);
            }
            return missing.isEmpty();
        });
        assertThat(missing).as("allowed, but not passing").isEmpty();
    }

    /** An expelled gateway confirms nothing, and serves its own guests until it hears that it is out. */
    private void awaitExpelled(Model model) {
        Set<Integer> expelled = new HashSet<>(hosts.values());
        model.machines().forEach(machine -> expelled.remove(machine.host()));
        for (int host : expelled) {
            network.await(
                    host,
                    "the expelled machine drops its peers",
                    () -> !network.runs(host)
                            || sites.sh(host, "wg show all peers").isBlank());
        }
    }

    private void connect(Model.Guest guest) {
        Model.Guest before = connected.put(guest.device(), guest);
        if (before == null || before.configuration() != guest.configuration()) {
            restart(guest);
        }
    }

    private void restart(Model.Guest guest) {
        // Its user adds the range of any route, so that only the members decide what it reaches.
        sites.connectGuest(
                FIRST_DEVICE + guest.device(),
                Objects.requireNonNull(configurations.get(guest.configuration()))
                        .replace("AllowedIPs = ", "AllowedIPs = 192.168.0.0/16, "));
    }

    private Set<Model.Probe> passing(Set<Model.Probe> probes) {
        List<CompletableFuture<List<Model.Probe>>> senders =
                probes.stream().collect(Collectors.groupingBy(Model.Probe::from)).entrySet().stream()
                        .map(sender -> CompletableFuture.supplyAsync(
                                () -> {
                                    Set<String> reached = LabPorts.reachable(
                                            network.lab,
                                            hostOf(sender.getKey()),
                                            sender.getValue().stream()
                                                    .map(this::target)
                                                    .toList());
                                    return sender.getValue().stream()
                                            .filter(probe -> reached.contains(target(probe)))
                                            .toList();
                                },
                                task -> new Thread(task).start()))
                        .toList();
        return senders.stream().flatMap(sender -> sender.join().stream()).collect(Collectors.toSet());
    }

    private int hostOf(String party) {
        return isMachine(party)
                ? host(Integer.parseInt(party))
                : FIRST_DEVICE
                        + connected.values().stream()
                                .filter(guest -> guest.name().equals(party))
                                .findFirst()
                                .orElseThrow()
                                .device();
    }

    private String target(Model.Probe probe) {
        String to = probe.to();
        return "tcp " + (isMachine(to) ? identity(Integer.parseInt(to)).meshIp4() : guestAddresses.getOrDefault(to, to))
                + " " + probe.port();
    }

    @Override
    public void close() {
        servers.forEach(Process::destroyForcibly);
        sites.close();
        network.close();
    }
}
