package dev.weft.controlplane.coordinator.service;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.coordinator.protocol.StatusChanges.Heard;
import dev.weft.controlplane.coordinator.service.core.CoordinatorCore;
import dev.weft.controlplane.coordinator.service.core.Machine;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The human-readable member list.
 *
 * @param network the network's id
 * @param name the network's display name; empty until the coordinator knows its founder
 * @param members ordered by name
 */
record MemberList(String network, String name, List<Row> members) {
    /**
     * A member.
     *
     * @param status {@code alive}, {@code suspect} or {@code dead} according to its reports; {@code unknown} if it does
     *     not report here; {@code left} or {@code revoked} according to the signed entries
     * @param registered when it last registered; null if it is not registered
     * @param lastReport when it last reported; null if it has not since the coordinator started
     */
    record Row(
            String id,
            String name,
            String status,
            @Nullable String registered,
            @Nullable String lastReport,
            @Nullable String meshIp4,
            String meshIp6,
            String wireguardKey,
            List<String> endpoints) {}

    static MemberList of(CoordinatorCore core) {
        View view = core.ledger().view();
        return new MemberList(
                view.network().toString(),
                view.networkName(),
                view.members().stream()
                        .map(member -> row(member, core.machine(member.id()).orElse(null)))
                        .sorted(java.util.Comparator.comparing(Row::name).thenComparing(Row::id))
                        .toList());
    }

    private static Row row(Member member, @Nullable Machine machine) {
        InetAddress meshIp4 = member.meshIp4();
        boolean isOut = member.status().isGone();
        return new Row(
                member.id().toString(),
                member.name(),
                isOut ? member.status().word() : word(machine == null ? Heard.NOTHING : machine.heard),
                machine == null
                        ? null
                        : Instant.ofEpochMilli(CoordinatorCore.timeOf(machine.session))
                                .toString(),
                machine == null || machine.heardWallMillis == 0
                        ? null
                        : Instant.ofEpochMilli(machine.heardWallMillis).toString(),
                meshIp4 == null ? null : meshIp4.getHostAddress(),
                member.meshIp6().getHostAddress(),
                member.wireguardKey().toString(),
                member.endpoints().stream().map(Endpoint::toString).toList());
    }

    static String word(Heard heard) {
        return heard == Heard.NOTHING ? "unknown" : heard.word();
    }
}
