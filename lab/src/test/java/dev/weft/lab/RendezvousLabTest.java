package dev.weft.lab;

import static dev.weft.lab.TwoHomes.BOTH;
import static dev.weft.lab.TwoHomes.ELSEWHERE;
import static dev.weft.lab.TwoHomes.FIRST;
import static dev.weft.lab.TwoHomes.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.rendezvous.RendezvousControl;
import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.lab.network.Uplink;
import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two homes meet through the lab's own DHT, and captures show what strangers get to see. */
@Tag("lab")
@SuppressWarnings("try") // the DHT only has to run
class RendezvousLabTest {
    private static final String NETWORK = "family-network";
    private static final Duration WATCH = Duration.ofSeconds(30);

    @Test
    @Tag("timing")
    void twoHomesJoinWithinAMinute() throws IOException {
        try (TwoHomes homes = new TwoHomes("homes", Uplink.EASY);
                LabDht dht = new LabDht(homes.lab)) {
            begin(homes);
        }
    }

    @Test
    @LongForm
    void homesFollowEachOtherButStrangersAndTheRevokedDoNot() throws IOException {
        try (TwoHomes homes = new TwoHomes("follow", Uplink.EASY);
                LabDht dht = new LabDht(homes.lab);
                Capture first = new Capture(homes.lab, FIRST);
                Capture second = new Capture(homes.lab, SECOND)) {
            begin(homes);
            moveWhileOff(homes);
            revokedMemberLosesTrack(homes);
            assertAnonymous(
                    homes,
                    Stream.concat(first.packets().stream(), second.packets().stream())
                            .toList());

            homes.sh(FIRST, "weft rendezvous off --yes");
            homes.await(
                    minute(),
                    "the other home has switched off too",
                    () -> !homes.rendezvous(SECOND).on());
            homes.switchOff(List.of(FIRST));
            int before = toDht(second.packets()).size();
            assertNoSearch(homes, SECOND, search -> true);
            assertThat(toDht(second.packets()).stream().skip(before))
                    .as("packets to the DHT after the switch")
                    .isEmpty();

            homes.renumber();
            homes.lab.start(List.of(FIRST));
            // An agent signs nothing while it waits for the members' answers to its start.
            List<String> switchOn = List.of("weft", "rendezvous", "on", "--yes", "--bootstrap", LabDht.BOOTSTRAP);
            homes.await(
                    minute(),
                    "the rendezvous is on again",
                    () -> homes.lab.attempt(FIRST, switchOn).exitCode() == 0);
            assertThat(homes.sh(SECOND, "weft join " + homes.sh(FIRST, "weft invite")))
                    .contains("keeps its identity");
            homes.await(
                    minute(),
                    "a token brings back a member that has missed the switch",
                    () -> homes.pingsByName(SECOND, FIRST));
        }
    }

    @Test
    @LongForm
    void homesMeetThroughRoutersThatAcceptUnsolicitedPackets() throws IOException {
        try (TwoHomes homes = new TwoHomes("accepting-homes", Uplink.ACCEPTING);
                LabDht dht = new LabDht(homes.lab)) {
            begin(homes);
            moveWhileOff(homes);
        }
    }

    /** An open invite and a silent member are what would start a search. */
    @Test
    @LongForm
    void defaultSettingsContactNoStranger() throws IOException {
        try (TwoHomes homes = new TwoHomes("no-stranger", Uplink.EASY);
                Capture capture = new Capture(homes.lab, FIRST)) {
            homes.sh(ELSEWHERE, "weft init");
            homes.lab.start(List.of(ELSEWHERE));
            homes.sh(FIRST, "weft join " + homes.sh(ELSEWHERE, "weft invite --admin"));
            homes.lab.start(List.of(FIRST));
            homes.await(minute(), "a ping with default settings", () -> homes.pingsByName(FIRST, ELSEWHERE));
            assertThat(homes.sh(FIRST, "weft invite")).startsWith("weft1-");
            homes.switchOff(List.of(ELSEWHERE));
            assertNoSearch(homes, FIRST, search -> true);

            List<Capture.Packet> packets = capture.packets();
            Figures.report("packets with default settings, by destination: "
                    + packets.stream()
                            .collect(Collectors.groupingBy(
                                    packet -> packet.to().getHostAddress(), Collectors.counting())));
            assertThat(packets.stream()
                            .map(Capture.Packet::to)
                            .filter(to -> !isOnLan(to))
                            .map(InetAddress::getHostAddress))
                    .containsOnly("198.18.0." + ELSEWHERE);
            assertThat(packets)
                    .as("questions for the public bootstrap nodes")
                    .noneMatch(packet -> packet.text().contains("torrent"));
        }
    }

    @Test
    @LongForm
    void commandsSayWhatIsMissing() throws IOException {
        try (TwoHomes homes = new TwoHomes("missing", Uplink.SYMMETRIC)) {
            assertThat(homes.sh(FIRST, "weft init")).contains("no public address", "rendezvous on");
            homes.lab.start(List.of(FIRST));
            assertThat(homes.sh(FIRST, "weft doctor || true")).contains("[no-public-member]");
            homes.sh(FIRST, "weft rendezvous on --yes --bootstrap " + LabDht.BOOTSTRAP);
            String token = homes.sh(FIRST, "weft invite");
            awaitFinding(homes, FIRST, "dht-unreachable");
            homes.switchOff(List.of(FIRST));
            try (LabDht dht = new LabDht(homes.lab)) {
                homes.sh(SECOND, "weft join " + token);
                homes.lab.start(List.of(SECOND));
                awaitFinding(homes, SECOND, "inviter-not-found");
                awaitFinding(homes, SECOND, "outer-ports-unknown");
                homes.lab.start(List.of(FIRST));
                homes.await(
                        minute(),
                        "an invite is served after a restart",
                        () -> homes.rendezvous(FIRST).searches().stream()
                                .anyMatch(RendezvousControl.SearchJson::published));
                Figures.report(homes.sh(SECOND, "weft status; weft rendezvous"));
            }
        }
    }

    private static void awaitFinding(TwoHomes homes, int node, String code) {
        homes.await(minute(), code, () -> homes.sh(node, "weft status").contains("[" + code + "]"));
    }

    private static void assertNoSearch(TwoHomes homes, int node, Predicate<RendezvousControl.SearchJson> forbidden) {
        assertThat(Deadline.of(WATCH)
                        .eventually(
                                () -> homes.rendezvous(node).searches().stream().anyMatch(forbidden)))
                .as(() -> homes.rendezvous(node).toString())
                .isFalse();
    }

    private static Deadline minute() {
        return Deadline.of(Duration.ofMinutes(1));
    }

    private static void begin(TwoHomes homes) {
        Deadline deadline = minute();
        homes.sh(FIRST, "weft init --network " + NETWORK + " --rendezvous --bootstrap " + LabDht.BOOTSTRAP);
        homes.lab.start(List.of(FIRST));
        assertThat(homes.join(SECOND)).startsWith("weft4-");
        homes.await(deadline, "init, invite, join and a ping by name", () -> homes.pingsByName(SECOND, FIRST));
    }

    private static void moveWhileOff(TwoHomes homes) {
        homes.switchOff(BOTH);
        returnElsewhere(homes);
    }

    private static void returnElsewhere(TwoHomes homes) {
        homes.renumber();
        homes.lab.start(BOTH);
        homes.await(
                Deadline.of(Duration.ofMinutes(2)),
                "a ping between two new outer addresses",
                () -> homes.pingsByName(SECOND, FIRST));
    }

    /** It is off while it is revoked, so it goes on searching with all the keys that it ever had. */
    private static void revokedMemberLosesTrack(TwoHomes homes) throws IOException {
        homes.join(ELSEWHERE);
        homes.await(minute(), "a third member's ping", () -> homes.pingsByName(ELSEWHERE, FIRST));
        homes.switchOff(List.of(ELSEWHERE));
        homes.await(
                minute(),
                "a record for the third member",
                () -> homes.rendezvous(FIRST).searches().stream()
                        .anyMatch(search -> search.subject().equals("node" + ELSEWHERE) && search.published()));
        homes.sh(FIRST, "weft revoke --yes node" + ELSEWHERE);
        homes.await(minute(), "the revocation", () -> homes.mesh.allSee(BOTH, ELSEWHERE, "revoked"));
        String former = homes.outerAddress(FIRST);
        homes.switchOff(BOTH);
        try (Capture capture = new Capture(homes.lab, ELSEWHERE);
                Capture first = new Capture(homes.lab, FIRST);
                Capture second = new Capture(homes.lab, SECOND)) {
            returnElsewhere(homes);
            homes.lab.start(List.of(ELSEWHERE));
            homes.await(
                    minute(),
                    "the revoked member reads its last record",
                    () -> homes.rendezvous(ELSEWHERE).searches().stream()
                            .anyMatch(search -> search.published()
                                    && String.valueOf(search.found()).startsWith(former + ":")));
            assertNoSearch(
                    homes,
                    ELSEWHERE,
                    search -> String.valueOf(search.found()).startsWith(homes.outerAddress(FIRST) + ":"));
            // Some nodes pass the addresses of all their askers on as those of other nodes, so anybody's query may go
            // there.
            assertThat(capture.packets().stream()
                            .filter(packet -> !isQuery(packet))
                            .map(packet -> packet.to().getHostAddress())
                            .distinct())
                    .contains(former)
                    .doesNotContain(homes.outerAddress(FIRST), homes.outerAddress(SECOND));
            assertThat(Stream.concat(first.packets().stream(), second.packets().stream()))
                    .noneMatch(packet ->
                            !isQuery(packet) && packet.to().getHostAddress().equals("198.18.0." + ELSEWHERE));
        }
        homes.switchOff(List.of(ELSEWHERE));
    }

    private static void assertAnonymous(TwoHomes homes, List<Capture.Packet> all) {
        Crypto crypto = new BouncyCastleCrypto();
        List<String> names = new ArrayList<>(List.of(NETWORK));
        List<String> ids = new ArrayList<>();
        for (int home : BOTH) {
            Path state = homes.folder.node("node" + home).state();
            NetworkId network = Enrolment.network(state).orElseThrow();
            IdentityKeys keys = IdentityKeys.load(state);
            PublicKey32 identity = crypto.signingPublicKey(keys.signing());
            names.addAll(List.of(
                    "node" + home, network.shortText(), NodeId.of(identity).shortText()));
            Stream.of(
                            network.toBytes(),
                            NodeId.of(identity).toBytes(),
                            identity.toBytes(),
                            crypto.agreementPublicKey(keys.control()).toBytes(),
                            crypto.agreementPublicKey(keys.wireguard()).toBytes())
                    .forEach(bytes -> ids.add(Capture.text(Arrays.copyOf(bytes, Long.BYTES))));
        }
        List<Capture.Packet> toDht = toDht(all);
        assertThat(toDht).anyMatch(packet -> packet.text().contains("1:q3:put"));
        assertThat(containing(toDht, ids)).as("packets with an id or a key").isZero();
        assertThat(containing(toDht, names)).as("packets with a name").isZero();
        // Datagrams between members name their sender, which shows that the search would find an id.
        assertThat(containing(all, ids)).isPositive();
        Figures.report("none of %d packets to the DHT holds a name, an id or a key".formatted(toDht.size()));
    }

    private static long containing(List<Capture.Packet> packets, List<String> texts) {
        // The query's name and the length of the next key would read "node2".
        return packets.stream()
                .filter(packet -> texts.stream().anyMatch(packet.text().replace("9:find_node", "")::contains))
                .count();
    }

    private static List<Capture.Packet> toDht(List<Capture.Packet> packets) {
        return packets.stream()
                .filter(packet ->
                        isQuery(packet) || packet.to().getHostAddress().matches("198\\.18\\.0\\.2[0-9]{2}"))
                .toList();
    }

    private static boolean isQuery(Capture.Packet packet) {
        return packet.text().endsWith("1:y1:qe");
    }

    private static boolean isOnLan(InetAddress address) {
        return address.getHostAddress().startsWith(TwoHomes.lan(FIRST))
                || address.getHostAddress().equals("255.255.255.255")
                || address.isLinkLocalAddress()
                || address.isMCLinkLocal()
                || address.isMCSiteLocal();
    }
}
