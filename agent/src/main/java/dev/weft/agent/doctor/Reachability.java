package dev.weft.agent.doctor;

import dev.weft.agent.finding.Code;
import dev.weft.agent.os.Host;
import dev.weft.controlplane.surroundings.Surroundings;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks which members respond while no agent runs here. The interface works without its agent, so the mesh is tried
 * first.
 */
final class Reachability {
    /** Probing more members would be slow and add no information. */
    static final int MAX_ASKED = 16;

    private static final String TOPIC = "members";

    private final Predicate<InetAddress> answers;

    /** @param answers whether an address responds */
    Reachability(Predicate<InetAddress> answers) {
        this.answers = answers;
    }

    /** Probes with one ping each or, if this user may not ping, with a connection attempt that need not succeed. */
    static Reachability byPing() {
        return new Reachability(address -> Host.current().ping(address).isPresent());
    }

    Check check(List<KnownMember> others) {
        List<KnownMember> asked =
                others.stream().filter(KnownMember::present).limit(MAX_ASKED).toList();
        if (asked.isEmpty()) {
            return Check.fine(TOPIC, "no other member was alive when this machine last heard of them");
        }
        List<String> inside = new ArrayList<>();
        List<String> outside = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        // All at once, since most of the time is spent waiting for members that do not respond.
        Map<InetAddress, CompletableFuture<Boolean>> answered = asked.stream()
                .flatMap(member -> Stream.concat(Stream.of(member.meshAddress()), member.addresses().stream()))
                .distinct()
                .collect(Collectors.toMap(
                        address -> address,
                        address -> CompletableFuture.supplyAsync(
                                () -> answers.test(address),
                                Surroundings.current().threads("echo"))));
        Predicate<InetAddress> hasAnswered =
                address -> Surroundings.current().join(Objects.requireNonNull(answered.get(address)));
        for (KnownMember member : asked) {
            boolean isInside = hasAnswered.test(member.meshAddress());
            boolean isOutside = member.addresses().stream().anyMatch(hasAnswered);
            (isInside ? inside : isOutside ? outside : silent).add(member.name());
        }
        String text = Stream.of(
                        named(inside, "answer through the mesh"),
                        named(outside, "answer outside of the mesh"),
                        named(silent, "do not answer: switched off, moved, cut off, or behind a NAT or firewall"))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
        return inside.isEmpty() && outside.isEmpty()
                ? Check.found(TOPIC, Code.MEMBERS_UNREACHABLE, text)
                : Check.fine(TOPIC, text);
    }

    private static String named(List<String> names, String what) {
        return names.isEmpty() ? "" : String.join(", ", names) + " " + what;
    }
}
