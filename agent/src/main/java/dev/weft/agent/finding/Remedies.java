package dev.weft.agent.finding;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.command.Remedy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The remedies that several findings and errors share. */
public final class Remedies {
    public static final Remedy REPAIR = Remedy.here("To see the change and make it", "weft doctor --fix");

    public static final Remedy JOIN_AGAIN =
            Remedy.on("an admin", "For a new token", "weft invite").and(Remedy.here("Then", "weft join"));

    private Remedies() {}

    /** @param predecessor the member whose place the machine was to take, which a plain invite would not give it */
    public static Remedy joinAgain(Optional<NodeId> predecessor) {
        return predecessor
                .map(lost -> Remedy.on("an owner", "For a new token", "weft replace " + lost.shortText())
                        .and(Remedy.here("Then", "weft join")))
                .orElse(JOIN_AGAIN);
    }

    /** The machine of a remedy's step. */
    public static String where(Member member, Snapshot snapshot) {
        return member.id().equals(snapshot.self()) ? "" : member.name();
    }

    /** Where to sign an owner's decision: here if possible, or else on an owner that answers, or else on any. */
    public static Optional<Member> owner(Snapshot snapshot, Predicate<Member> isEligible) {
        return snapshot.view().owners().bySeniority().stream()
                .flatMap(id -> snapshot.view().member(id).stream())
                .filter(isEligible)
                .min(Comparator.comparing((Member owner) -> !owner.id().equals(snapshot.self()))
                        .thenComparing(owner -> !owner.status().isPresent()));
    }

    /** The machine of a step that any owner can take. */
    public static String anOwner(Snapshot snapshot) {
        return owner(snapshot, any -> true).map(owner -> where(owner, snapshot)).orElse("an owner");
    }

    /** The command that gives a setting this value, or a list these values. */
    public static String set(String key, List<String> values) {
        List<String> words = new ArrayList<>(List.of("weft", "config", "set", key));
        words.addAll(values);
        return Remedy.quoted(words);
    }
}
