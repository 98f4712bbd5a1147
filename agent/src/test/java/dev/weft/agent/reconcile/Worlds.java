package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.Ipv6Range;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.rules.OwnRules;
import java.net.Inet4Address;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Makes views, interfaces and members for tests. */
public final class Worlds {
    static final NetworkId NETWORK = new NetworkId(0x1122_3344_5566_7788L, 0x99aa_bbcc_ddee_ff00L);
    static final Ipv6Range IPV6 = new Ipv6Range(NETWORK);
    public static final long NOW_SECONDS = 1_800_000_000L;

    private Worlds() {}

    public static NodeId node(int number) {
        return new NodeId(0x7700_0000_0000_0000L + number, number);
    }

    public static PublicKey32 key(int number) {
        byte[] bytes = new byte[PublicKey32.BYTES];
        bytes[0] = (byte) number;
        bytes[1] = (byte) (number >> 8);
        bytes[31] = 7;
        return PublicKey32.fromBytes(bytes);
    }

    public static Member member(int number, MemberStatus status) {
        return member(number, status, key(number), Endpoint.parse("198.18.0." + number % 250 + ":51820"));
    }

    public static Member member(int number, MemberStatus status, PublicKey32 key, Endpoint endpoint) {
        return new Member(
                node(number),
                "node" + number,
                status,
                number,
                Instant.EPOCH,
                new EntryRef(node(number), number),
                false,
                (Inet4Address) Endpoint.parseAddress("10.86." + (1 + number / 200) + "." + (16 + number % 200)),
                IPV6.addressOf(node(number)),
                key,
                List.of(endpoint),
                List.of(),
                List.of(Samples.AGENT),
                false,
                null,
                JoinTerms.NONE);
    }

    public static Member withAddress(Member member, String meshIp4) {
        Inet4Address address = (Inet4Address) Endpoint.parseAddress(meshIp4);
        return Samples.with(member, member.admin(), address, member.endpoints(), member.services());
    }

    public static Member withEndpoints(Member member, List<Endpoint> endpoints) {
        return Samples.with(member, member.admin(), member.meshIp4(), endpoints, member.services());
    }

    public static View view(Member... members) {
        return Plain.view(NETWORK, "test", Ipv4Range.DEFAULT, IPV6, List.of(members), List.of());
    }

    public static Snapshot snapshot(int self, Member... members) {
        return Plain.snapshot(1, node(self), Snapshot.Standing.MEMBER, view(members));
    }

    /**
     * Returns a copy of the snapshot with access rules signed by the viewer. Each {@code number} yields a distinct set
     * of rules.
     */
    public static Snapshot withRules(Snapshot before, long number, String... lines) {
        return trying(before, number, 0, lines);
    }

    /** Like {@link #withRules}, but with a trial period. */
    static Snapshot trying(Snapshot before, long number, long trialMillis, String... lines) {
        View view = before.view();
        SignedRules rules = new SignedRules(
                before.self(),
                new EntryRef(before.self(), number),
                Instant.now(),
                trialMillis,
                String.join("\n", lines),
                Set.of());
        return Plain.snapshot(
                number + 1,
                before.self(),
                before.standing(),
                Plain.view(
                        view.network(),
                        view.networkName(),
                        view.ipv4Range(),
                        view.ipv6Range(),
                        view.members(),
                        List.of(rules)));
    }

    public static InterfaceConfig config(int self) {
        return new InterfaceConfig("wg0", 51820, Path.of("/nonexistent/wireguard.key"), 1420, key(self), 25, false);
    }

    /** Settings without ports and rules, for the state folder that holds the key. */
    public static LocalSettings settings(InterfaceConfig config) {
        Path folder = config.privateKeyFile().resolveSibling(".").normalize();
        return new LocalSettings(folder, config, 0, 0, new SettingsRules(OwnRules.NONE, null));
    }
}
