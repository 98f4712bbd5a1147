package dev.weft.agent.hosts;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.naming.Alias;
import dev.weft.controlplane.rules.KnownNames;
import dev.weft.controlplane.rules.ReservedNames;
import dev.weft.controlplane.rules.VacatedNames;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/** Works out what an owner signs to give a host a name or a member an alias, or to take it away. */
public record NamePlan(View view) {
    /**
     * The label in what a user typed: {@code photos} for {@code Photos.home.example.org}.
     *
     * @throws IllegalArgumentException if that is not a single label
     */
    public String label(String typed) {
        String label = KnownNames.in(view).label(typed).replaceFirst("\\.$", "");
        if (label.contains(".")) {
            throw new IllegalArgumentException("'" + label + "' is not a valid name: write one word without dots, which"
                    + " then works in .weft and in the domain that 'weft domain' shows");
        }
        return NodeName.check(label);
    }

    /** Gives the name, or other addresses to a host that has it already. */
    public TrustChange.State<NamedHost> give(String name, List<InetAddress> addresses) {
        requireFree(name);
        return new TrustChange.State<>(GivenNames.TOPIC, name, new NamedHost(name, addresses));
    }

    /** Lets the name stand for a member, whatever it stood for before. */
    public TrustChange.State<?> alias(String name, String typed) {
        Member member = KnownNames.in(view).currentMember(typed);
        if (!isGiven(name)
                && member.name().equals(name)
                && VacatedNames.in(view).isClaimant(member)) {
            return new TrustChange.State<>(VacatedNames.TOPIC, name, member.id());
        }
        requireFree(name);
        return new TrustChange.State<>(Alias.TOPIC, name, new Alias(name, member.id()));
    }

    private void requireFree(String name) {
        if (!isGiven(name)
                && !isVacant(name)
                && (KnownNames.in(view).isTaken(name)
                        || HostNames.of(view).taken().contains(name))) {
            throw new ControlPlaneException(
                    "a member or a guest is called '" + name + "', and keeps that name: choose another");
        }
    }

    private boolean isGiven(String name) {
        return ReservedNames.in(view).hosts().contains(name);
    }

    private boolean isVacant(String name) {
        ReservedNames reserved = ReservedNames.in(view);
        return !reserved.contains(name) && reserved.vacated().isVacant(name);
    }

    /** Empty if no owner has given the name, and it is not reserved after a former member. */
    public Optional<TrustChange.State<?>> remove(String name) {
        if (isGiven(name)) {
            return Optional.of(new TrustChange.State<>(GivenNames.TOPIC, name, null));
        } else if (!isVacant(name)) {
            return Optional.empty();
        }
        VacatedNames vacated = VacatedNames.in(view);
        List<Member> waiting = vacated.called(name);
        return Optional.of(new TrustChange.State<>(
                VacatedNames.TOPIC, name, waiting.size() == 1 ? waiting.get(0).id() : vacated.freeing(name)));
    }
}
