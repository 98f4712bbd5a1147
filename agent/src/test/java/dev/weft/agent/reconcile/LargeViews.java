package dev.weft.agent.reconcile;

import dev.weft.agent.path.StandingWish;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Facts;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.MeshSize;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Makes meshes that are large enough for tunnels on demand. */
public final class LargeViews {
    public static final int SIZE = MeshSize.SMALL + 1;

    private LargeViews() {}

    /** The member as this version announces it. */
    public static Member current(Member member, Service... others) {
        Service mesh = new Service(
                Service.MESH, 51_820, Map.of(FeatureLevel.ATTRIBUTE, Integer.toString(FeatureLevel.CURRENT)));
        return Samples.with(
                member, Stream.concat(Stream.of(mesh), Stream.of(others)).toArray(Service[]::new));
    }

    /** These members, and living ones of this version for all other numbers up to {@link #SIZE}. */
    public static Snapshot of(int self, Map<Integer, StandingWish> wishes, Member... special) {
        Map<NodeId, Member> members = new TreeMap<>();
        for (int number = 1; number <= SIZE; number++) {
            members.put(Worlds.node(number), current(Worlds.member(number, MemberStatus.ALIVE)));
        }
        Stream.of(special).forEach(member -> members.put(member.id(), member));
        List<Fact<Map<String, String>>> stated = wishes.entrySet().stream()
                .map(wish -> new Fact<>(
                        StandingWish.KEY,
                        StandingWish.TOPIC.writer().apply(wish.getValue()),
                        new EntryRef(Worlds.node(wish.getKey()), 9)))
                .toList();
        View view = Worlds.view();
        return Plain.snapshot(
                1,
                Worlds.node(self),
                Snapshot.Standing.MEMBER,
                new View(
                        view.network(),
                        view.networkName(),
                        view.ipv4Range(),
                        view.ipv6Range(),
                        List.copyOf(members.values()),
                        List.of(),
                        view.owners(),
                        new Facts(Map.of(new Facts.Shelf(StandingWish.TOPIC.name(), false), stated)),
                        Map.of()));
    }
}
