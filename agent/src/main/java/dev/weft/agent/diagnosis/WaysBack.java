package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Remedies;
import dev.weft.agent.routing.Inbound;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.ledger.event.Invitees;
import dev.weft.program.command.Remedy;
import java.util.List;
import java.util.Optional;

/** The commands that bring back a member which does not answer. Only a person knows which case it is. */
final class WaysBack {
    private static final String ANY = "NAME";

    private WaysBack() {}

    /** The mildest first. For several members, the user has to put in the name. */
    static Remedy of(List<Member> absent, Snapshot snapshot) {
        View view = snapshot.view();
        boolean isOne = absent.size() == 1;
        String name = isOne ? absent.get(0).name() : ANY;
        String argument = isOne ? Names.argument(absent.get(0), view) : ANY;
        Optional<Member> owner = Remedies.owner(snapshot, other -> !isOne || !absent.contains(other));
        Remedy ways = isOne ? introducing(absent.get(0), owner, snapshot) : Remedy.PERSON;
        if (absent.stream().anyMatch(member -> Inbound.of(member, view).isOpen())) {
            ways = ways.and(
                    Remedy.here("If " + name + " runs at a new ADDRESS", "weft locate " + argument + " ADDRESS"));
        }
        if (absent.stream().anyMatch(member -> !Inbound.of(member, view).isOpen())) {
            ways = ways.and(callFrom(name, absent, snapshot));
        }
        ways = ways.and(Remedy.on("a new machine", "If " + name + " is lost and has a backup", "weft restore FILE"));
        String lost = "If " + name + " is lost and has no backup";
        String replace = "weft replace " + argument;
        if (owner.isPresent()) {
            ways = ways.and(Remedy.on(Remedies.where(owner.get(), snapshot), lost, replace));
        }
        if (view.owners().isRecoverable()
                && owner.filter(other -> other.status().isPresent()).isEmpty()) {
            ways = ways.and(Remedy.here(lost + (owner.isPresent() ? ", and no owner is left" : ""), replace));
        }
        return ways;
    }

    /**
     * A restored inviter refuses the members that its backup lacks, unless it had confirmed them before it was lost.
     */
    private static Remedy introducing(Member absent, Optional<Member> owner, Snapshot snapshot) {
        View view = snapshot.view();
        if (view.member(snapshot.self())
                        .filter(self -> absent.id().equals(self.inviter())
                                && !self.terms().isEphemeral())
                        .isEmpty()
                || view.facts().of(Invitees.TOPIC).stream()
                        .anyMatch(fact -> fact.author().equals(absent.id()))
                || (owner.isEmpty() && !view.owners().isRecoverable())) {
            return Remedy.PERSON;
        }
        String restored = "If " + absent.name() + " was restored from a backup that knows no other member";
        return owner.map(other -> Remedy.on(Remedies.where(other, snapshot), restored, "weft invite"))
                .orElseGet(() -> Remedy.here(restored, "weft recover").and(Remedy.here("Then", "weft invite")))
                .and(Remedy.on(absent.name(), "Then", "weft join"));
    }

    private static boolean hasFamilyOf(Endpoint endpoint, Member member) {
        return member.endpoints().stream()
                .anyMatch(other ->
                        other.address().getClass() == endpoint.address().getClass());
    }

    /** A member behind a NAT cannot be called, so it has to learn where this machine is. */
    private static Remedy callFrom(String name, List<Member> absent, Snapshot snapshot) {
        View view = snapshot.view();
        return view.member(snapshot.self())
                .filter(self -> Inbound.of(self, view).isOpen())
                .flatMap(self -> self.endpoints().stream()
                        .filter(own -> absent.stream().allMatch(member -> hasFamilyOf(own, member)))
                        .findFirst()
                        .map(endpoint -> Remedy.on(
                                name,
                                "If " + name + " is online and stays away",
                                Remedy.quoted(
                                        List.of("weft", "locate", Names.argument(self, view), endpoint.toString())))))
                .orElse(Remedy.PERSON);
    }
}
