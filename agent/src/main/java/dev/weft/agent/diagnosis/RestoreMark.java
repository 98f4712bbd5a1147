package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.os.LineFile;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.routing.GuestEndpoint;
import dev.weft.agent.routing.Inbound;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.routing.DialledAddress;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.program.command.Remedy;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Remembers where a restored machine used to be called, in order to name the members that may still call it there. */
public final class RestoreMark {
    /** In the state folder. Its lines hold the time, the address, and each member's id and incarnation. */
    public static final String FILE = "restored";

    private static final String HEADER = "weft restored 1";

    /** A member that stays away for longer is just absent. */
    private static final Duration REPORTED_FOR = Duration.ofDays(30);

    private RestoreMark() {}

    /** The bare address at which the others call this machine; empty if it has a DNS name, or calls them itself. */
    public static Optional<InetAddress> address(Snapshot snapshot) {
        return snapshot.view()
                .member(snapshot.self())
                .filter(self -> Inbound.of(self, snapshot.view()) != Inbound.CLOSED
                        && !self.endpoints().isEmpty())
                .flatMap(
                        self -> Optional.ofNullable(GuestEndpoint.of(null, self).dialled(self)))
                .map(DialledAddress::address);
    }

    /** Marks a state that is about to be restored. */
    public static void write(Path stateFolder, Snapshot restored, long epochSeconds) {
        address(restored)
                .ifPresent(address -> new LineFile(stateFolder.resolve(FILE), HEADER)
                        .write(Stream.concat(
                                        Stream.of(Long.toString(epochSeconds), address.getHostAddress()),
                                        Risks.lasting(restored.view()).stream().map(RestoreMark::line))
                                .toList()));
    }

    private static String line(Member member) {
        return member.id() + " " + member.incarnation();
    }

    /** A finding for each member that is silent and has announced nothing since, if this machine has moved. */
    public static List<Finding> findings(Path stateFolder, Snapshot snapshot, long epochSeconds) {
        List<String> lines = new ArrayList<>();
        InetAddress former;
        try {
            new LineFile(stateFolder.resolve(FILE), HEADER).read("Delete it", lines::add);
            if (lines.size() < 2 || epochSeconds - Long.parseLong(lines.get(0)) > REPORTED_FOR.toSeconds()) {
                return List.of();
            }
            former = Endpoint.parseAddress(lines.get(1));
        } catch (MachineException | KeyFileException | IllegalArgumentException e) {
            // Only a hint is lost.
            return List.of();
        }
        return snapshot.view().member(snapshot.self()).stream()
                .filter(self -> !DialledAddress.of(former, self).wasAnnounced())
                .flatMap(self -> Risks.lasting(snapshot.view()).stream()
                        .filter(member -> !member.equals(self)
                                && member.status() != MemberStatus.ALIVE
                                && lines.contains(line(member)))
                        .map(member -> unheard(member, self, former, snapshot.view())))
                .toList();
    }

    private static Finding unheard(Member member, Member self, InetAddress former, View view) {
        String command = "weft locate " + Names.argument(self, view) + " ";
        String evidence = "this machine was restored, and " + member.name() + " may still look for it at "
                + Ranges.text(IpPrefix.host(former));
        return new DialledAddress(former, true)
                .replacementAt(self)
                .map(now -> Code.RESTORED_ELSEWHERE
                        .found(member, evidence)
                        .mendedBy(Remedy.on(member.name(), "", command + Ranges.text(IpPrefix.host(now)))))
                .orElseGet(() -> Code.RESTORED_ELSEWHERE.found(
                        member,
                        evidence + "; if its public address is another now, run there: " + command + "ADDRESS"));
    }
}
