package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.KnownNames;
import dev.weft.controlplane.rules.MemberFinder;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.RuleFile.Line;
import dev.weft.controlplane.rules.RuleFile.Tag;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import dev.weft.controlplane.rules.SignedText;
import dev.weft.controlplane.rules.Tags;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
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
public record TagPlan(View view, Rulebook rulebook) {
    /** What a request comes to. A preview and the change itself both use it, so they cannot differ. */
    public record Outcome(List<TrustChange> changes, List<String> notes) {}

    /**
     * Gives the member or guest that a user names exactly these tags.
     *
     * @param declare whether a tag may be new
     * @throws NameException if the word stands for nobody, or for several
     */
    public Outcome set(NodeId self, String word, List<String> typed, boolean declare) {
        if (!view.owners().contains(self)) {
            throw new ControlPlaneException("only an owner can set tags: "
                    + new MemberNames(view)
                            .list(member -> view.owners().contains(member.id()))
                            .orElse("none is left; 'weft recover' makes one"));
        }
        List<String> tags = RequestException.checked("tags", () -> Tags.parse(typed));
        if (!declare) {
            requireDeclared(tags);
        }
        List<TrustChange> changes;
        NodeId holder;
        Optional<Guest> guest = guest(word);
        if (guest.isPresent()) {
            holder = guest.get().id();
            changes = of(guest.get(), tags);
        } else {
            Member member =
                    ((KnownNames.Node) KnownNames.in(view).find(word, KnownNames.Node.class::isInstance)).member();
            holder = member.id();
            changes = of(member, tags);
        }
        List<String> notes = new ArrayList<>(notes(holder, tags));
        Set<String> used = Tags.used(rulebook);
        tags.stream()
                .filter(tag -> !used.contains(tag))
                .forEach(tag -> notes.add("no rule uses tag:" + tag + " yet, so it opens and closes no port"));
        if (changes.stream()
                .anyMatch(change -> change instanceof TrustChange.SignRules rules
                        && files(network(rulebook)).stream().noneMatch(RuleFile.parseSigned(rules.text())::equals))) {
            notes.add(
                    "this edits the tag lines of the network's rules, so applying an older copy of them would undo it");
        }
        return new Outcome(changes, notes);
    }

    /** The first tags need no declaration, because there is none yet that they could be a misspelling of. */
    private void requireDeclared(List<String> tags) {
        SortedSet<String> known = Tags.inRules(view);
        if (!known.isEmpty()) {
            view.members().forEach(member -> known.addAll(member.terms().tags()));
            Guest.in(view).forEach(guest -> known.addAll(guest.value().tags()));
            RequestException.checked("declare", () -> Tags.requireKnown(tags, known, tag -> "declare it"));
        }
    }

    private Optional<Guest> guest(String word) {
        String name = MemberFinder.withoutDomain(word.toLowerCase(Locale.ROOT));
        return Guest.all(view)
                .filter(guest ->
                        guest.name().equals(name) || guest.id().toString().equals(name))
                .findFirst();
    }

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
        List<String> invited = member.terms().tags();
        return rules(file -> untagging(
                assigning(file, member.id(), tags, without(tags, invited)), member.id(), without(invited, tags)));
    }

    /** Leaves the holder with untag lines for exactly these tags. */
    private static RuleFile untagging(RuleFile file, NodeId holder, List<String> tags) {
        List<Line> lines = new ArrayList<>(file.declaring(tags).lines());
        lines.removeIf(line -> line.untag() != null
                && line.untag().member().equals(holder)
                && !tags.contains(line.untag().tag()));
        tags.stream()
                .map(tag -> new RuleFile.Untag(tag, holder))
                .filter(untag -> !file.untags().contains(untag))
                .forEach(untag -> lines.add(Line.of(untag, "")));
        return new RuleFile(lines);
    }

    /** The same for a guest, with a declaration of the tags that are new. */
    public List<TrustChange> of(Guest guest, List<String> tags) {
        Guest after = guest.tagged(tags);
        return of(guest, after, after, without(tags, Tags.inRules(view)));
    }

    /** The changes after which the guest is as given. A tag that it has from the rules stays a matter of the rules. */
    List<TrustChange> of(Guest before, Guest after) {
        return of(before, after, stated(before, after), List.of());
    }

    /** @param fact the guest with those of its tags that it has by itself */
    private List<TrustChange> of(Guest before, Guest after, Guest fact, List<String> newTags) {
        Set<String> known = Tags.inRules(view);
        // A tag that rules use without a declaration would restrict everybody once its last holder is gone.
        List<String> toDeclare = Stream.concat(
                        newTags.stream(),
                        without(before.tags(), after.tags()).stream().filter(known::contains))
                .toList();
        List<TrustChange> changes = new ArrayList<>(rules(
                file -> untagging(assigning(file, after.id(), after.tags(), List.of()), after.id(), List.of())
                        .declaring(toDeclare)));
        List<AuthorRules> network = network(rulebook);
        if (changes.isEmpty()
                && !after.tags().containsAll(before.tags())
                && network.size() == 1
                && network.equals(network(RulesInForce.lasting(view)))
                && Tags.read(Objects.requireNonNull(network.get(0).signed()))
                        .findAny()
                        .isPresent()) {
            // As for a member: rules that another owner signs meanwhile then apply beside these, and give nothing back.
            changes.add(signing(network.get(0).file()));
        }
        if (!changes.isEmpty()) {
            holdingTags(before).ifPresent(held -> changes.add(0, held));
        }
        changes.add(new TrustChange.State<>(Guest.TOPIC, after.name(), fact));
        return changes;
    }

    /** The guest without the tags that only the rules give it, or taking it out of their lines would not end them. */
    public Guest stated(Guest before, Guest after) {
        List<String> own = new ArrayList<>(after.tags());
        own.removeIf(tag -> !before.tags().contains(tag)
                && Stream.of(rulebook, RulesInForce.lasting(view))
                        .flatMap(rules -> files(network(rules)).stream())
                        .allMatch(file ->
                                file.tags().getOrDefault(tag, new TreeSet<>()).contains(after.id())));
        return after.tagged(own);
    }

    /**
     * Moves the tags that the rules give a guest into its fact, which changes no access. Their lines can then change
     * without a moment in which the guest lacks a tag that restricts it.
     */
    private Optional<TrustChange> holdingTags(Guest guest) {
        List<String> held = rulebook.tags().getOrDefault(guest.id(), guest.tags());
        return Set.copyOf(held).equals(Set.copyOf(guest.tags()))
                ? Optional.empty()
                : Optional.of(new TrustChange.State<>(Guest.TOPIC, guest.name(), guest.tagged(held)));
    }

    /** What leads from a later view, in which only this guest's change was signed, back to this one. */
    public List<TrustChange> back(Guest guest, View later) {
        List<TrustChange> changes = new ArrayList<>();
        if (!later.rules().equals(view.rules())) {
            TrustChange former = new TrustChange.State<>(Guest.TOPIC, guest.name(), guest);
            changes.add(holdingTags(guest).orElse(former));
            changes.add(new TrustChange.SignRules(
                    SignedText.write(files(network(rulebook)).get(0), view), 0, false, later.rules()));
        }
        changes.add(new TrustChange.State<>(Guest.TOPIC, guest.name(), guest));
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
    public List<TrustChange> rules(UnaryOperator<RuleFile> edit) {
        List<AuthorRules> network = network(rulebook);
        List<RuleFile> files = files(network);
        // What a trial hides returns when it lapses.
        if (Stream.concat(files.stream(), files(network(RulesInForce.lasting(view))).stream())
                .allMatch(file -> edit.apply(file).equals(file))) {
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
            throw refusal("have several versions: merge them with 'weft rules edit'");
        }
        return List.of(signing(edit.apply(files.get(0))));
    }

    private TrustChange signing(RuleFile file) {
        return new TrustChange.SignRules(SignedText.write(file, view), 0, false, view.rules());
    }

    private static List<AuthorRules> network(Rulebook rules) {
        return rules.ruleSets().stream().filter(rules::isOfNetwork).toList();
    }

    private static List<RuleFile> files(List<AuthorRules> ruleSets) {
        return ruleSets.isEmpty()
                ? List.of(new RuleFile(List.of()))
                : ruleSets.stream().map(AuthorRules::file).toList();
    }

    private static ControlPlaneException refusal(String cause) {
        return new ControlPlaneException("this changes lines of the network's rules, and these " + cause);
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
