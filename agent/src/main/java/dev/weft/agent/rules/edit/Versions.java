package dev.weft.agent.rules.edit;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Owners;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.inquiry.RulesLog;
import dev.weft.controlplane.ledger.inquiry.RulesLog.Item;
import dev.weft.controlplane.rules.Access;
import dev.weft.controlplane.rules.AccessChange;
import dev.weft.controlplane.rules.AccessDifference;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.Default;
import dev.weft.controlplane.rules.MemberFinder;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.NameException;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The present and earlier versions of the rules that this machine edits, each as one file. Not thread-safe. */
public final class Versions {
    static final RuleFile EMPTY = new RuleFile(List.of());

    final Snapshot snapshot;
    final Rulebook rulebook;
    final MemberNames names;
    final NodeId author;
    final boolean onlyOwn;

    private final Supplier<LedgerCopy> source;
    private final List<AuthorRules> lasting;
    private @Nullable LedgerCopy ledger;
    private @Nullable RulesLog log;

    /** @param file for several versions that applied together, their merge */
    public record Named(String name, RuleFile file) {
        /** Where a person has to decide before it can be signed. */
        public List<String> clashes() {
            return RulesMerge.clashes(file);
        }
    }

    /** @param source asked at most once, since a copy of a long ledger takes time */
    public Versions(Snapshot snapshot, Rulebook rulebook, Supplier<LedgerCopy> source, boolean onlyOwn) {
        this.snapshot = snapshot;
        this.rulebook = rulebook;
        this.source = source;
        this.onlyOwn = onlyOwn;
        this.names = new MemberNames(snapshot.view());
        this.author = author(snapshot, onlyOwn);
        this.lasting = RulesInForce.lasting(snapshot.view()).of(author);
    }

    /** Under whose id this machine's rules stand: an owner's are the network's, which stand under the founder's. */
    public static NodeId author(Snapshot snapshot, boolean onlyOwn) {
        Owners owners = snapshot.view().owners();
        NodeId founder = owners.founder();
        return founder != null && !onlyOwn && owners.contains(snapshot.self()) ? founder : snapshot.self();
    }

    LedgerCopy ledger() {
        if (ledger == null) {
            ledger = source.get();
        }
        return ledger;
    }

    public RulesLog log() {
        if (log == null) {
            log = new RulesLog(ledger(), author);
        }
        return log;
    }

    public MemberNames names() {
        return names;
    }

    List<AuthorRules> inForce() {
        return rulebook.of(author);
    }

    /** The name of what is in force. */
    public String name() {
        return RulesLog.name(inForce());
    }

    /** What is in force, perhaps on trial. */
    public Named present() {
        return of(inForce());
    }

    /** What remains when the trials are over. */
    public Named lasting() {
        return of(lasting);
    }

    Stream<RuleFile> lastingFiles() {
        return lasting.stream().map(AuthorRules::file);
    }

    /** The text that signs a version which somebody has chosen, even one without rules. */
    public String textToSign(Named chosen) {
        return names.write(chosen.file())
                + (Defaults.liftsUnasked(chosen.file(), this) ? Default.ALLOW.text() + "\n" : "");
    }

    /** Who has signed what remains then. */
    List<NodeId> signers() {
        return lasting.stream().map(AuthorRules::signer).distinct().toList();
    }

    private Named of(List<AuthorRules> ruleSets) {
        return merged(
                RulesLog.name(ruleSets),
                ruleSets.stream()
                        .map(ruleSet -> side(
                                ruleSet.signer(),
                                Optional.ofNullable(ruleSet.signed()).map(SignedRules::text),
                                ruleSet.file()))
                        .toList());
    }

    private Optional<Named> read(List<Item> items) {
        List<RulesMerge.Side> sides = items.stream()
                .flatMap(
                        item -> log()
                                .file(item)
                                .map(file -> side(item.signer(), item.version().text(), file))
                                .stream())
                .toList();
        return sides.size() < items.size()
                ? Optional.empty()
                : Optional.of(merged(RulesLog.join(items.stream().map(Item::name)), sides));
    }

    /** Whoever revokes an owner signs both sides, so the signer would not tell them apart. */
    private RulesMerge.Side side(NodeId signer, Optional<String> text, RuleFile file) {
        return new RulesMerge.Side(
                text.flatMap(RulesText::side)
                        .map(side -> "the version " + (side.hasChanges() ? "with" : "without")
                                + " the cancelled changes of " + side.revoked())
                        .orElse("the version of " + names.label(signer)),
                editable(file));
    }

    RuleFile editable(RuleFile file) {
        return Remarks.strip(names.editable(file));
    }

    /** Among three versions, two may share a later base than all do, so those are merged by hand. */
    private Named merged(String name, List<RulesMerge.Side> sides) {
        RuleFile base = sides.size() != 2
                ? null
                : log().find(name)
                        .flatMap(log()::commonBase)
                        .flatMap(this::read)
                        .map(Named::file)
                        .orElse(null);
        return new Named(
                name,
                sides.stream()
                        .reduce((ours, theirs) -> new RulesMerge.Side("the other versions", merge(base, ours, theirs)))
                        .map(RulesMerge.Side::file)
                        .orElse(EMPTY));
    }

    RuleFile merge(@Nullable RuleFile base, RulesMerge.Side ours, RulesMerge.Side theirs) {
        return new RulesMerge(base, ours, theirs).result(snapshot.view(), rulebook, author);
    }

    /** Empty if it is not in the history. */
    public Optional<Named> find(String name) {
        return name.equals(name()) ? Optional.of(present()) : log().find(name).flatMap(this::read);
    }

    /** The same for a name that a user has typed. */
    public Named require(String typed) {
        return find(typed.strip().toLowerCase(Locale.ROOT))
                .orElseThrow(() -> new NameException(
                        "the history has no version '" + typed + "'; 'weft rules log' lists what it has", false));
    }

    /** What a version has replaced, or what several have diverged from; empty if that is not in the history. */
    public Optional<Named> before(String name) {
        if (name.equals(name()) && name.contains(RulesLog.TRIAL)) {
            return Optional.of(lasting());
        }
        return log().find(name)
                .filter(found -> !found.isEmpty())
                .flatMap(found -> found.size() == 1 ? log().replacedBy(found.get(0)) : log().commonBase(found))
                .flatMap(this::read);
    }

    /** What an undo brings back. */
    public Named previous() {
        if (inForce().size() > 1) {
            throw new ControlPlaneException(
                    "several versions apply at once: merge them with 'weft rules edit', or choose one from 'weft rules log'");
        }
        String text = names.write(present().file());
        Optional<Named> earlier = before(name());
        while (!name().contains(RulesLog.TRIAL)
                && earlier.isPresent()
                && names.write(earlier.get().file()).equals(text)) {
            earlier = before(earlier.get().name());
        }
        return earlier.orElseThrow(() -> new ControlPlaneException(
                "the history has no version right before this one; 'weft rules log' lists what it has"));
    }

    /** The present rules, with a reinstalled machine in the place of the former members of its name. */
    public Named adopting(String typed) {
        NodeId heir = MemberFinder.in(snapshot.view()).find(typed);
        Named present = present();
        Set<NodeId> former = rulebook.namesakes(new AuthorRules(author, present.file(), null))
                .getOrDefault(heir, new TreeSet<>());
        if (former.isEmpty()) {
            throw new ControlPlaneException("the rules mention no other machine by the name of " + names.label(heir));
        } else if (!present.clashes().isEmpty()) {
            throw new ControlPlaneException("several versions apply at once: merge them with 'weft rules edit' first");
        }
        former.stream().filter(rulebook::isMember).findFirst().ifPresent(other -> {
            throw new ControlPlaneException(names.label(other)
                    + " is still a member: revoke it first, or name both machines with 'weft rules edit'");
        });
        return new Named(
                present.name(),
                RuleFile.parseSigned(present.file().write(id -> (former.contains(id) ? heir : id).toString())));
    }

    /** See {@link Lines#diff}. */
    public List<String> diff(Named from, Named to) {
        return Lines.diff(
                names.write(from.file()).lines().toList(),
                names.write(to.file()).lines().toList());
    }

    /** Who would gain and lose from one to the other, among today's members. */
    public List<AccessChange> changes(Named from, Named to) {
        return new AccessDifference(
                        new Access(snapshot.view(), with(from.file())), new Access(snapshot.view(), with(to.file())))
                .changes();
    }

    Rulebook with(RuleFile file) {
        return rulebook.with(new AuthorRules(author, file, null));
    }
}
