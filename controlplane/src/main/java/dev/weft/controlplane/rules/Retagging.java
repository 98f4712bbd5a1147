package dev.weft.controlplane.rules;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.RuleFile.Line;
import dev.weft.controlplane.rules.RuleFile.Tag;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Works out what an owner signs to set the tags of a member or a guest. A member's go into the tag lines of the
 * network's rules, which every agent that knows rules can follow, and a guest's into its fact.
 *
 * @param rulebook the rules in force
 */
public record Retagging(View view, Rulebook rulebook) {
    /**
     * The changes after which the member has exactly these tags; none if it has them already.
     *
     * @throws ControlPlaneException if that cannot be done
     */
    public List<TrustChange> of(Member member, List<String> tags) {
        if (!MemberNames.isCurrent(member)) {
            throw new ControlPlaneException(
                    member.name() + " is no longer a member (" + member.status().word() + ")");
        }
        List<String> fixed = member.terms().tags();
        List<String> missing = without(fixed, tags);
        if (!missing.isEmpty()) {
            throw new ControlPlaneException(member.name() + " has tag:" + String.join(" and tag:", missing)
                    + " from its invite, and that cannot be taken away: name it among its tags,"
                    + " or revoke the machine and invite it again");
        }
        return rules(file -> assigning(file, member.id(), tags, without(tags, fixed)));
    }

    /** The same for a guest. */
    public List<TrustChange> of(Guest guest, List<String> tags) {
        Set<String> known = Tags.inRules(view);
        // A tag that rules use without a declaration would restrict everybody once its last holder is gone.
        List<String> toDeclare = Stream.concat(
                        without(tags, known).stream(),
                        without(guest.tags(), tags).stream().filter(known::contains))
                .toList();
        List<TrustChange> changes = new ArrayList<>(
                rules(file -> assigning(file, guest.id(), tags, List.of()).declaring(toDeclare)));
        changes.add(new TrustChange.State<>(
                Guest.TOPIC,
                guest.name(),
                new Guest(
                        guest.name(),
                        guest.key(),
                        guest.number(),
                        guest.gateway(),
                        guest.expires(),
                        tags,
                        guest.exit(),
                        guest.firstKey())));
        return changes;
    }

    /** Says which other tags the holder keeps in rules that are not the network's. */
    public List<String> notes(NodeId holder, List<String> tags) {
        MemberNames names = new MemberNames(view);
        return rulebook.ruleSets().stream()
                .filter(ruleSet -> !rulebook.isOfNetwork(ruleSet))
                .flatMap(ruleSet -> ruleSet.file().tags().entrySet().stream()
                        .filter(tag -> tag.getValue().contains(holder) && !tags.contains(tag.getKey()))
                        .map(tag -> "the rules of " + names.label(ruleSet.author()) + " go on calling "
                                + names.label(holder) + " tag:" + tag.getKey()
                                + ", for the machines that they bind; only their author can change that"))
                .toList();
    }

    private static List<String> without(List<String> all, Collection<String> some) {
        return all.stream().filter(tag -> !some.contains(tag)).toList();
    }

    /** Signing an edited copy must not also end a trial, or choose among versions of the rules. */
    private List<TrustChange> rules(UnaryOperator<RuleFile> edit) {
        List<AuthorRules> network =
                rulebook.ruleSets().stream().filter(rulebook::isOfNetwork).toList();
        List<RuleFile> files = network.isEmpty()
                ? List.of(new RuleFile(List.of()))
                : network.stream().map(AuthorRules::file).toList();
        if (files.stream().allMatch(file -> edit.apply(file).equals(file))) {
            return List.of();
        }
        for (AuthorRules ruleSet : network) {
            SignedRules signed = Objects.requireNonNull(ruleSet.signed());
            if (signed.isTrial()) {
                throw refusal("are on trial: wait for its end, or run 'weft rules keep' on "
                        + new MemberNames(view).label(ruleSet.signer()));
            } else if (Tags.read(signed).findAny().isEmpty()) {
                throw refusal("are of a newer version: upgrade Weft on this machine");
            }
        }
        if (files.size() > 1) {
            throw refusal("have several versions: see 'weft rules', and apply the one that is to count");
        }
        return List.of(new TrustChange.SignRules(SignedText.write(edit.apply(files.get(0)), view), 0, false));
    }

    private static ControlPlaneException refusal(String cause) {
        return new ControlPlaneException("tags are lines of the network's rules, and these " + cause);
    }

    /**
     * Takes the holder out of the lines of other tags, and puts it into the first line of each tag that it lacks. A
     * line that loses its last member stays, so that its tag stands for nobody.
     */
    private static RuleFile assigning(RuleFile file, NodeId holder, List<String> kept, List<String> added) {
        Set<String> lacking = new HashSet<>(added);
        file.tags().forEach((name, members) -> {
            if (members.contains(holder)) {
                lacking.remove(name);
            }
        });
        List<Line> lines = new ArrayList<>();
        for (Line line : file.declaring(added).lines()) {
            Tag tag = line.tag();
            if (tag == null) {
                lines.add(line);
                continue;
            }
            SortedSet<NodeId> members = new TreeSet<>(tag.members());
            if (lacking.remove(tag.name())) {
                members.add(holder);
            } else if (!kept.contains(tag.name())) {
                members.remove(holder);
            }
            lines.add(new Line(null, new Tag(tag.name(), members), null, line.comment()));
        }
        return new RuleFile(lines);
    }
}
