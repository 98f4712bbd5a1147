package dev.weft.agent.routing;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.View;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Whether a member can be reached by a device that punches no holes, such as a phone. Its endpoints do not tell: a
 * server with a second, private network announces the same kinds of addresses as a machine behind a NAT. The order is
 * that of preference.
 */
public enum Inbound {
    PUBLIC("has a public address"),
    MAPPED("has a router that forwards ports when asked"),
    CONFIGURED("has a public endpoint in its settings"),
    INHERITED("replaces a member that was reached from outside, and is seen at its own port"),
    UNKNOWN("does not say whether it can be reached from outside"),
    CLOSED("is behind a router that forwards no port for guests");

    /** The attribute of {@link Service#MESH} that holds the {@link #word}. */
    public static final String ATTRIBUTE = "inbound";

    private final String evidence;
    private final String word;

    Inbound(String evidence) {
        this.evidence = evidence;
        word = name().toLowerCase(Locale.ROOT);
    }

    /** What a member announces, unless its router has answered about the guests' port itself. */
    public static Inbound of(Member member, View view) {
        String word = Service.meshAttribute(member.services(), ATTRIBUTE).orElse("");
        return GuestMapping.of(member.id(), view)
                .map(mapping -> mapping.outer().isPresent() ? MAPPED : CLOSED)
                .orElseGet(() -> Stream.of(values())
                        .filter(inbound -> inbound.word().equals(word))
                        .findFirst()
                        .orElse(UNKNOWN));
    }

    public String word() {
        return word;
    }

    public boolean isOpen() {
        return compareTo(UNKNOWN) < 0;
    }

    /** A predicate for people, with the member as its subject. */
    public String evidence() {
        return evidence;
    }
}
