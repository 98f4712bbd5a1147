package dev.weft.controlplane.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.RulesText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Access rules travel as entries, whole or not at all, and last as long as they are in force. */
class PublishedRulesTest extends LedgerStory {
    private static final long DAY = 24 * 3_600_000L;
    /** Made of ids, which do not compress, so it takes several entries. */
    private final String longText = IntStream.range(0, 200)
            .mapToObj(i -> "allow " + new NodeId(random.nextLong(), random.nextLong()) + " to " + anna.id + "\n")
            .collect(Collectors.joining());

    @BeforeEach
    void found() {
        foundWithTwoMembers();
    }

    private List<Entry> sign(Author author, String text, long trialMillis) {
        return RulesText.split(text, trialMillis).stream().map(author::write).toList();
    }

    private List<String> texts() {
        return ledger.view().rules().stream().map(SignedRules::text).toList();
    }

    @Test
    void rulesCountOnceAllPartsAreHere() {
        List<Entry> parts = sign(founder, longText, 0);
        assertThat(parts.size()).isBetween(5, 10);
        assertThat(parts).allMatch(part -> part.wire().length <= 1_024);

        for (Entry part : parts) {
            assertThat(texts()).isEmpty();
            take(part);
        }

        SignedRules rules = ledger.view().rules().get(0);
        assertThat(rules.text()).isEqualTo(longText);
        assertThat(rules.author()).isEqualTo(founder.id);
        assertThat(rules.entry()).isEqualTo(parts.get(parts.size() - 1).ref());
    }

    @Test
    void latestTextCountsEvenIfItWasSignedBefore() {
        take(sign(founder, longText, 0).toArray(Entry[]::new));
        take(sign(founder, "deny all to all\n", 0).toArray(Entry[]::new));
        assertThat(texts()).containsExactly("deny all to all\n");

        List<Entry> again = sign(founder, longText, 0);
        take(again.subList(0, again.size() - 1).toArray(Entry[]::new));
        assertThat(texts()).containsExactly("deny all to all\n");
        take(again.get(again.size() - 1));
        assertThat(texts()).containsExactly(longText);
    }

    @Test
    void onlyTheNewest32TrialsCount() {
        for (int trial = 1; trial <= 33; trial++) {
            take(sign(founder, "trial " + trial, 60_000).toArray(Entry[]::new));
        }
        assertThat(texts()).hasSize(32).contains("trial 33").doesNotContain("trial 1");
    }

    @Test
    void trialCoexistsWithThePreviousRulesUntilItIsKept() {
        take(sign(founder, "a", 0).toArray(Entry[]::new));
        take(sign(founder, "b", 60_000).toArray(Entry[]::new));
        assertThat(texts()).containsExactly("a", "b");
        take(sign(founder, "b", 0).toArray(Entry[]::new));
        assertThat(texts()).containsExactly("b");
    }

    @Test
    void checkpointReleasesNoVersionOfTheRules() {
        take(sign(founder, "deny all to all\n", 0).toArray(Entry[]::new));
        take(sign(founder, longText, 0).toArray(Entry[]::new));
        take(sign(founder, "# trial\n", 60_000).toArray(Entry[]::new));
        long later = Author.START_MILLIS + 2 * DAY;
        Checkpoint checkpoint = Checkpoints.next(ledger, founder.id, later);
        View before = ledger.view();

        take(founder.at(later).write(checkpoint));

        assertThat(before.rules()).hasSize(2);
        assertThat(ledger.view().rules()).isEqualTo(before.rules());
        assertThat(checkpoint.kept()).as("only the announcement is named").containsExactly(2L);
        assertThat(RulesVersion.in(ledger.feeds().counting(founder.id))).hasSize(3);
    }

    @Test
    void aCheckpointBetweenTwoPartsLosesNone() {
        List<Entry> parts = new ArrayList<>();
        for (AccessRules part : RulesText.split(longText, 0)) {
            parts.add(take(founder.write(part)));
            take(founder.write(Checkpoints.next(ledger, founder.id, Author.START_MILLIS + 1_000)));
        }
        assertThat(parts).hasSizeGreaterThan(2);
        assertThat(texts()).containsExactly(longText);
    }

    @Test
    void nonAdminCanSignOnlyShortRules() {
        take(sign(anna, "deny all to all\n", 0).toArray(Entry[]::new));
        assertThat(texts()).containsExactly("deny all to all\n");
        take(sign(anna, longText, 0).toArray(Entry[]::new));
        assertThat(texts()).containsExactly("deny all to all\n");
    }

    @Test
    void textThatDoesNotMatchItsDigestIsIgnored() {
        AccessRules good = RulesText.split("deny all to all\n", 0).get(0);
        take(founder.write(new AccessRules(good.digest() + 1, 1, 1, 0, good.piece())));
        take(founder.write(new AccessRules(good.digest(), 1, 1, 0, new byte[] {1, 2, 3})));
        take(founder.write(new AccessRules(good.digest(), 1, 1, 5, new byte[0])));
        assertThat(texts()).isEmpty();
    }

    @Test
    void theOrderOfArrivalDoesNotMatter() {
        List<Entry> all = new ArrayList<>(sign(founder, longText, 0));
        all.addAll(sign(founder, "x", 0));
        all.addAll(sign(founder, longText, 60_000));
        all.addAll(sign(anna, "y", 0));
        all.add(founder.write(new Revoked(boris.id, 2)));
        take(all.toArray(Entry[]::new));
        List<Entry> shuffled = new ArrayList<>(ledger.feeds().entries());
        for (int i = 0; i < 20; i++) {
            Collections.shuffle(shuffled, random);
            assertThat(Replay.view(network, CRYPTO, founder.id, shuffled)).isEqualTo(ledger.view());
        }
        assertThat(texts()).containsExactlyInAnyOrder("x", longText, "y");
    }

    /** Returns the author to the state of a backup that holds this many entries. */
    private static void restore(Author author, int entries) {
        author.feed.subList(entries, author.feed.size()).clear();
    }

    private List<String> inForce() {
        return ledger.view().rules().stream()
                .map(rules ->
                        rules.text().lines().findFirst().orElse("") + " beside " + new TreeSet<>(rules.concurrent()))
                .toList();
    }

    @Test
    void theNewestRulesOfBothBranchesOfAForkApply() {
        take(sign(founder, "trunk", 0).toArray(Entry[]::new));
        int backup = founder.feed.size();
        take(sign(founder, "replaced", 0).toArray(Entry[]::new));
        take(founder.announce("founder"), founder.announce("founder"));
        take(sign(founder, "older and open", 0).toArray(Entry[]::new));
        restore(founder, backup);

        assertThat(ledger.offer(sign(founder, "newer and strict", 0).get(0))).isEqualTo(Verdict.FORK);

        assertThat(inForce()).containsExactly("newer and strict beside []", "older and open beside [0]");
        List<Entry> shuffled = new ArrayList<>(ledger.feeds().entries());
        for (int i = 0; i < 20; i++) {
            Collections.shuffle(shuffled, random);
            assertThat(Replay.view(network, CRYPTO, founder.id, shuffled)).isEqualTo(ledger.view());
        }
    }

    @Test
    void rulesSignedInKnowledgeOfBothBranchesReplaceBoth() {
        int backup = founder.feed.size();
        take(sign(founder, "lost", 0).toArray(Entry[]::new));
        restore(founder, backup);
        assertThat(ledger.offer(founder.announce("founder"))).isEqualTo(Verdict.FORK);
        take(sign(founder, "restored", 0).toArray(Entry[]::new));

        take(sign(founder, ledger.publishedRules().asNetworkRules(founder.id, "trial", List.of()), 60_000)
                .toArray(Entry[]::new));
        assertThat(inForce()).containsExactly("lost beside []", "restored beside [0]", "trial beside []");

        take(sign(founder, ledger.publishedRules().asNetworkRules(founder.id, "merged", List.of()), 0)
                .toArray(Entry[]::new));
        assertThat(inForce()).containsExactly("merged beside []");

        take(founder.write(Checkpoints.next(ledger, founder.id, Author.START_MILLIS + 2 * DAY)));
        assertThat(inForce()).containsExactly("merged beside []");
    }
}
