package dev.weft.agent.rules.edit;

import dev.weft.agent.rules.edit.Versions.Named;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Phrases;
import dev.weft.controlplane.ledger.inquiry.ExpectationGuard;
import dev.weft.controlplane.ledger.inquiry.Invites;
import dev.weft.controlplane.ledger.inquiry.RulesLog;
import dev.weft.controlplane.ledger.inquiry.RulesLog.Item;
import dev.weft.controlplane.rules.Access;
import dev.weft.controlplane.rules.AccessChange;
import dev.weft.controlplane.rules.AccessDifference;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.Expectation;
import dev.weft.controlplane.rules.Expectations;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Prospect;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.RuleFile.Line;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import dev.weft.controlplane.rules.SignedText;
import dev.weft.controlplane.rules.Tags;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A text that is to replace the rules, and what it would do that its author may not have meant. Not thread-safe. */
public final class RulesEdit {
    private static final int MAX_QUOTED = 20;

    private final Versions versions;
    private final View view;
    private final NodeId self;
    private final long trialMillis;
    private final boolean isDraft;
    private final AuthorRules draft;
    private final RuleFile file;
    private final Named lasting;
    private final @Nullable String base;

    /**
     * @param givenBase the version that the edit began from; null for the one that the text names, if any
     * @throws RuleException if the text is invalid, or has to say what its default is
     */
    public RulesEdit(Versions versions, String text, @Nullable String givenBase, long trialMillis) {
        this.versions = versions;
        this.view = versions.snapshot.view();
        this.self = versions.snapshot.self();
        this.trialMillis = trialMillis;
        this.isDraft = givenBase != null;
        RuleFile typed = versions.rulebook.parse(
                text, versions.author, view, id -> versions.log().mentions(id), isDraft);
        Defaults.requireClear(typed, versions);
        this.draft = new AuthorRules(
                versions.author, RuleFile.parseSigned(SignedText.write(Defaults.meant(typed), view)), null);
        this.file = Defaults.meant(versions.editable(typed));
        this.lasting = versions.lasting();
        this.base = givenBase != null ? givenBase : Remarks.versionIn(typed).orElse(null);
    }

    /** The rules as others would read them, with the line numbers of the text. */
    public AuthorRules draft() {
        return draft;
    }

    /** @param onlyIfUnchanged whether to fail if other rules arrive before it is signed */
    public TrustChange.SignRules toSign(boolean onlyIfUnchanged) {
        return new TrustChange.SignRules(
                SignedText.write(file, view), trialMillis, versions.onlyOwn, onlyIfUnchanged ? view.rules() : null);
    }

    /** False if these are the permanent rules already, comments included. */
    public boolean changesAnything() {
        return trialMillis > 0
                || versions.inForce().size() > 1
                || !lasting.name().equals(versions.name())
                || !versions.names
                        .write(file)
                        .equals(versions.inForce().stream()
                                .map(ruleSet -> versions.names.write(ruleSet.file()))
                                .collect(Collectors.joining()));
    }

    /** The permanent rules with this edit's changes. */
    public Named merged() {
        if (base == null) {
            throw new ControlPlaneException(
                    "this text does not say which version it was edited from, so it cannot be merged: begin with 'weft rules edit', or with the output of 'weft rules'");
        }
        RuleFile original = versions.find(base)
                .filter(found -> found.clashes().isEmpty())
                .map(Named::file)
                .orElse(null);
        return new Named(
                lasting.name(),
                base.equals(lasting.name())
                        ? file
                        : versions.merge(
                                original,
                                new RulesMerge.Side("your edit", file),
                                new RulesMerge.Side("the rules in force", lasting.file())));
    }

    /** Why it must not be signed: it would make permanent what nobody has kept. */
    public Optional<String> refusal() {
        boolean keepsTrial = base == null
                ? !isEmpty()
                        && trials().anyMatch(trial -> !trial.signer().equals(self)
                                && !undone(trial.file(), this::statements).isEmpty())
                : isUnkeptTrial(base)
                        && versions.find(base)
                                .map(trial ->
                                        !undone(trial.file(), this::statements).isEmpty())
                                .orElse(true);
        return keepsTrial && trialMillis == 0
                ? Optional.of(
                        "this text has changes from a trial that nobody has kept, and would make them permanent. Put it on trial too, "
                                + (base == null
                                        ? "or wait until that trial is kept or over"
                                        : "or merge only your own changes into the permanent rules"))
                : Optional.empty();
    }

    /**
     * Fails with the {@link #refusal}, or if one of a script's conditions is not met.
     *
     * @param version the one that must be in force; null for any
     */
    public void require(@Nullable String version, boolean nobodyGains, Instant now) {
        Optional<String> overtaken = Optional.ofNullable(version)
                .filter(expected -> !expected.strip().equalsIgnoreCase(versions.name()))
                .map(expected -> "the rules are at version " + versions.name() + ", not " + expected
                        + "; 'weft rules log' shows what has changed");
        overtaken
                .or(this::refusal)
                .or(() -> nobodyGains ? gains(now) : Optional.empty())
                .ifPresent(reason -> {
                    throw new ControlPlaneException("nothing was signed, because " + reason);
                });
    }

    /** Who would gain and lose at once, among the members, the guests and those who hold an open invite. */
    public AccessDifference difference(Instant now) {
        return difference(Invites.knownNewcomers(versions.ledger(), now), versions.rulebook);
    }

    private AccessDifference difference(List<Prospect> newcomers, Rulebook rules) {
        Access before = Access.with(newcomers, view, rules);
        return new AccessDifference(before, before.with(draft));
    }

    /** A later newcomer with any one tag counts too, and so does what only a trial has opened. */
    private Optional<String> gains(Instant now) {
        List<Prospect> invited = Invites.knownNewcomers(versions.ledger(), now);
        List<Prospect> anybody = new ArrayList<>(invited);
        Tags.inRules(view).forEach(tag -> anybody.add(Prospect.withTag(tag, self)));
        return Stream.of(invited, anybody)
                .flatMap(newcomers -> Stream.of(versions.rulebook.signed(), RulesInForce.lasting(view))
                        .flatMap(rules -> difference(newcomers, rules).changes().stream()))
                .filter(AccessChange::isGain)
                .findFirst()
                .map(gain -> "somebody would gain access: " + gain.text());
    }

    /** Whether it would undo what has been signed since the version that it began from. */
    public boolean isStale() {
        return base != null && overwriting().isPresent();
    }

    /** What to tell whoever signs it. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        overwriting().ifPresent(warnings::add);
        if (!droppedExpectations().isEmpty()) {
            warnings.add("this drops "
                    + quote(droppedExpectations().stream()
                            .map(dropped -> "'" + dropped.text(versions.names::label) + "'")
                            .toList()));
        }
        newNamesakes()
                .forEach(name -> warnings.add("'" + name + "' means a machine that the rules have not mentioned so far,"
                        + " and not the former member of that name; any machine can take a name"));
        trials().filter(trial -> trialMillis == 0 || !trial.signer().equals(self))
                .forEach(trial -> warnings.add("this ends the trial of " + versions.names.label(trial.signer())
                        + (trialMillis == 0
                                        && !undone(trial.file(), this::statements)
                                                .isEmpty()
                                ? ", and makes changes from it permanent"
                                : "")));
        return warnings;
    }

    /** A file may be older than the machine that has one of its names. */
    private Stream<String> newNamesakes() {
        Set<NodeId> added = isDraft ? new TreeSet<>() : file.members();
        added.removeAll(lasting.file().members());
        return added.stream()
                .flatMap(id -> view.member(id).filter(MemberNames::isCurrent).stream())
                .filter(member -> view.members().stream()
                        .anyMatch(former -> former.status() == MemberStatus.REVOKED
                                && former.name().equals(member.name())
                                && !view.successors().containsKey(former.id())))
                .map(Member::name);
    }

    /** The expectations that it would break. An empty or a stale text is also held to those that it lacks. */
    public List<Expectations.Breach> breaches(Instant now) {
        List<Line> lines = new ArrayList<>(draft.file().lines());
        if (isEmpty() || isStale()) {
            droppedExpectations()
                    .forEach(old -> lines.add(
                            Line.of(new Expectation(0, old.from(), old.reaches(), old.to(), old.ports()), "")));
        }
        Rulebook after = versions.with(new RuleFile(lines));
        return Expectations.exist(after, self)
                ? ExpectationGuard.breaches(versions.ledger(), versions.rulebook, after, now)
                : List.of();
    }

    private List<Expectation> droppedExpectations() {
        Set<String> kept = statements(file);
        return lasting.file().expectations().stream()
                .filter(old -> !kept.contains(old.text(versions.names::label)))
                .toList();
    }

    private boolean isEmpty() {
        return statements(file).isEmpty();
    }

    private Stream<AuthorRules> trials() {
        return versions.inForce().stream()
                .filter(ruleSet -> ruleSet.signed() != null && ruleSet.signed().isTrial());
    }

    private boolean isUnkeptTrial(String name) {
        return name.contains(RulesLog.TRIAL)
                && versions.find(name)
                        .filter(trial -> versions.log().items().stream()
                                .takeWhile(item -> !name.contains(item.name()))
                                .filter(item -> !item.isTrial())
                                .flatMap(item -> versions.log().file(item).stream())
                                .anyMatch(later -> statements(later).equals(statements(trial.file()))))
                        .isEmpty();
    }

    private Optional<String> overwriting() {
        if (lasting.name().equals(base) || contents(file).equals(contents(lasting.file()))) {
            return Optional.empty();
        }
        Optional<Named> origin =
                base == null ? lastSignedHere() : isUnkeptTrial(base) ? versions.before(base) : versions.find(base);
        if (base != null && origin.isEmpty()) {
            return Optional.of("this text was edited from version " + base
                    + ", which is not in the history, so it may undo later changes");
        }
        return origin.map(found -> undone(found.file(), this::contents))
                .filter(undone -> !undone.isEmpty())
                .map(undone -> "the rules have changed since version "
                        + origin.orElseThrow().name() + ", last on "
                        + quote(versions.signers().stream()
                                .map(versions.names::label)
                                .toList()) + ", and this text undoes that: it " + quote(undone));
    }

    /** A text that names no version is taken to know what this machine has signed, except by 'weft tag set'. */
    private Optional<Named> lastSignedHere() {
        if (versions.signers().stream().allMatch(self::equals)) {
            return versions.before(lasting.name())
                    .filter(earlier ->
                            earlier.file().rules().equals(lasting.file().rules()));
        }
        return versions.log().items().stream()
                .filter(item -> item.signer().equals(self) && !item.isTrial())
                .findFirst()
                .map(Item::name)
                .flatMap(versions::find)
                .or(() -> versions.before(lasting.name()));
    }

    /** Where the text sides with another version against the permanent rules. */
    private List<String> undone(RuleFile other, Function<RuleFile, Set<String>> reading) {
        Set<String> theirs = reading.apply(other);
        Set<String> permanent = reading.apply(lasting.file());
        Set<String> mine = reading.apply(file);
        return Stream.concat(
                        told(
                                "drops",
                                permanent.stream().filter(each -> !theirs.contains(each) && !mine.contains(each))),
                        told(
                                "brings back",
                                theirs.stream().filter(each -> !permanent.contains(each) && mine.contains(each))))
                .toList();
    }

    /** A tag's empty line says nothing beside that of a holder. */
    private static Stream<String> told(String verb, Stream<String> lines) {
        List<String> all = lines.toList();
        return all.stream()
                .filter(line -> !line.endsWith(" =") || all.stream().noneMatch(other -> other.startsWith(line + " ")))
                .map(line -> verb + " '" + line + "'");
    }

    private Set<String> contents(RuleFile some) {
        return some.contents(versions.names::label);
    }

    private Set<String> statements(RuleFile some) {
        return some.statements(versions.names::label);
    }

    private static String quote(List<String> items) {
        return Phrases.some(items, MAX_QUOTED);
    }
}
