package dev.weft.simulator.planted;

import dev.weft.simulator.laws.LawsTest;
import dev.weft.simulator.laws.ShortHistories;
import dev.weft.simulator.mesh.GovernedSeedRunner;
import dev.weft.simulator.mesh.OutageSeedRunner;
import dev.weft.simulator.mesh.SeedRunner;
import dev.weft.simulator.planted.PlantedSource.Bug;
import dev.weft.simulator.scenario.MassFailureTest;
import dev.weft.simulator.scenario.OwnersSeedRunner;
import dev.weft.simulator.sync.SyncSeedRunner;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** The membership simulator finds planted bugs. */
@Tag("slow")
class PlantedBugsTest extends PlantedBugs {
    private static final int SEEDS_WITHOUT_BUG = 60;
    private static final int MAX_SEEDS_WITH_BUG = 240;

    PlantedBugsTest() {
        super(
                MAX_SEEDS_WITH_BUG,
                SEEDS_WITHOUT_BUG,
                SeedRunner.class,
                SyncSeedRunner.class,
                OwnersSeedRunner.class,
                GovernedSeedRunner.class,
                MassFailureTest.class,
                ShortHistories.class,
                LawsTest.class);
    }

    private static Bug bug(String name, String file, String line, String bug) {
        return bug(name, file, line, bug, SeedRunner.class);
    }

    private static Bug bug(String name, String file, String line, String bug, Class<?> runner) {
        return new Bug(
                name,
                Path.of("../controlplane/src/main/java/dev/weft/controlplane").resolve(file),
                line,
                bug,
                runner);
    }

    static List<Bug> bugs() {
        return List.of(
                bug(
                        "a refutation does not raise the incarnation",
                        "ledger/NodeRecord.java",
                        "newestSelf = entry;\n        left",
                        "if (status() == MemberStatus.ALIVE || event instanceof Left) { newestSelf = entry; }\n        left"),
                bug(
                        "two nodes may hold one address",
                        "identity/MeshAddresses.java",
                        "while (!taken.add(index)) {",
                        "while (!taken.add(index) && taken.isEmpty()) {"),
                bug(
                        "an accusation of another life takes back an earlier one",
                        "ledger/Accusations.java",
                        "charges.add(charge);",
                        "lives.values().removeIf(other -> other != charges); charges.add(charge);"),
                bug(
                        "own entries are sent before they are synced",
                        "nodeplane/replication/EntryIntake.java",
                        "outbox.store(entry, true);",
                        "outbox.store(entry, false);"),
                bug(
                        "ledgers that differ start no sync",
                        "nodeplane/replication/SyncStarts.java",
                        "if (ownDigest == theirDigest) {",
                        "if (theirDigest != 0) {"),
                bug(
                        "the last part of a bucket is never compared",
                        "nodeplane/replication/SyncEngine.java",
                        "i < Bucket.CHILDREN; i++",
                        "i < Bucket.CHILDREN - 1; i++",
                        SyncSeedRunner.class),
                bug(
                        "the dead are never tried again",
                        "detector/DeadContacts.java",
                        "if (dead.isEmpty()) {",
                        "if (dead.size() < 1_000) {"),
                bug(
                        "a left node is alive again",
                        "ledger/NodeRecord.java",
                        "left = event instanceof Left;",
                        "left = event instanceof Left && suspicions.against(incarnation()).findAny().isPresent();"),
                bug(
                        "a node does not refute that it is suspected",
                        "nodeplane/admission/Announcer.java",
                        "if (accused.isEmpty()) {",
                        "if (accused.isEmpty() || accused.get().status() != MemberStatus.DEAD) {"),
                bug(
                        "a datagram is taken as often as it comes",
                        "nodeplane/wire/ReplayWindow.java",
                        "} else if (isSet(counter)) {",
                        "} else if (isSet(counter) && counter < 0) {"),
                bug(
                        "datagrams of an earlier run are taken again",
                        "nodeplane/wire/SealedDatagrams.java",
                        "boolean isStale = known != null && !sameSession && theirSession <= known.session;",
                        "boolean isStale = known != null && !sameSession && theirSession < 0;"),
                bug(
                        "the latest admission has the first choice of address",
                        "identity/MeshAddresses.java",
                        "Comparator.comparingLong(Claim::admittedAt).thenComparing(Claim::node);",
                        "Comparator.comparingLong(Claim::admittedAt).thenComparing(Claim::node).reversed();"),
                bug(
                        "a verdict of others is shown unchecked",
                        "detector/FailureDetector.java",
                        "return !running",
                        "return true"),
                bug(
                        "own entries follow the clock back",
                        "nodeplane/replication/OwnFeed.java",
                        "return HybridTime.next(after, datedMillis(wallMillis));",
                        "return HybridTime.of(wallMillis);"),
                bug(
                        "anybody's revocation counts",
                        "ledger/trust/Trust.java",
                        "entry -> rights().permits(entry, Act.revoke(node)) && counts(entry)",
                        "entry -> counts(entry)"),
                bug(
                        "a revoked node is still listened to",
                        "nodeplane/core/Inbox.java",
                        "if (overruling.isPresent()) {",
                        "if (overruling.isPresent() && opened.plaintext().length == 0) {"),
                bug(
                        "a withdrawn invite is still good",
                        "ledger/trust/Withdrawals.java",
                        "return parts.size() >= total;",
                        "return parts.size() > total;"),
                bug(
                        "of a feed that has forked only one side is taken",
                        "feed/FeedSet.java",
                        "feed.branchCount() < MAX_BRANCHES ||",
                        "feed.branchCount() < 0 ||"),
                bug(
                        "who has dropped what was let go shows another digest",
                        "feed/Feed.java",
                        "digest = extent.counting().stream()",
                        "digest = held.values().stream().flatMap(Collection::stream)"),
                bug(
                        "nothing is ever dropped",
                        "nodeplane/replication/Retention.java",
                        "intake.prune(config.retentionMillis());",
                        "intake.prune(Long.MAX_VALUE / 2);"),
                bug(
                        "who waits for an answer that was lost waits for ever",
                        "nodeplane/replication/Pull.java",
                        ": askedAt + timeout.peek();",
                        ": Long.MAX_VALUE;"),
                bug(
                        "of an accusation the accused hears nothing",
                        "nodeplane/replication/EntryIntake.java",
                        "touch(entry, EventCodec.decode(entry));\n    }",
                        "touched.add(entry.author());\n    }"),
                bug(
                        "a changed service is told to nobody",
                        "nodeplane/admission/Announcer.java",
                        "announced.equals(Announced.of(facts))",
                        "announced.controlEndpoints().equals(facts.controlEndpoints())"),
                bug(
                        "who has left is not shown any more",
                        "ledger/Views.java",
                        "members = ledger.records();",
                        "members = ledger.records().stream()"
                                + ".filter(record -> !\"left\".equals(record.status().word())).toList();"),
                bug(
                        "what somebody writes after the cut still counts",
                        "ledger/Ledger.java",
                        "feeds.limit(node, fate.visible(), fate.isClosed());",
                        "feeds.limit(node, fate.isVoid() || fate.isClosed() ? fate.visible()"
                                + " : dev.weft.controlplane.feed.Cut.NONE, fate.isClosed());"),
                bug(
                        "a senior's answer beyond its cut is refused",
                        "ledger/trust/Rights.java",
                        "if (cause == null || !isSenior(",
                        "if (cause == null || isSenior(",
                        OwnersSeedRunner.class),
                bug(
                        "of two owners who remove each other the junior stays",
                        "ledger/trust/Ownership.java",
                        ".orElse(pending.keySet().iterator().next());",
                        ".orElse(List.copyOf(pending.keySet()).get(pending.size() - 1));",
                        OwnersSeedRunner.class),
                bug(
                        "an expelled node does not listen for a recovery",
                        "nodeplane/core/NodeCore.java",
                        "} else if (isExpelled) {",
                        "} else if (isExpelled && phase == Phase.IDLE) {",
                        OwnersSeedRunner.class),
                bug(
                        "any member can appoint owners",
                        "ledger/trust/Appointments.java",
                        "NodeId founder = held.recovery().founder();",
                        "Map<NodeId, ?> byAuthor; try { var field = Ownership.class.getDeclaredField(\"changes\"); field.setAccessible(true); byAuthor = (Map<NodeId, ?>) field.get(held); } catch (ReflectiveOperationException e) { throw new IllegalStateException(e); }"
                                + " new java.util.TreeSet<>(byAuthor.keySet()).forEach(any -> held.changesBy(any).stream().filter(change -> change.set().role() == Role.OWNER).forEach(change -> appointed.add(change.set().target()))); NodeId founder = held.recovery().founder();",
                        GovernedSeedRunner.class),
                bug(
                        "a revoked owner goes on deciding",
                        "ledger/trust/Appointments.java",
                        "&& counts(entry));",
                        ");",
                        GovernedSeedRunner.class),
                bug(
                        "anybody can give tags",
                        "ledger/trust/Rights.java",
                        "return allows(inviter, act, asOwner, ",
                        "return allows(inviter, act, true, ",
                        GovernedSeedRunner.class),
                bug(
                        "anybody can make the network forget a member",
                        "ledger/trust/TombstoneKeeper.java",
                        "if (!forgetters.contains(author) || !appointments.deciders().contains(author)) {",
                        "if (event instanceof Event.Forgotten) { tombstones.add(entry); forgetters.clear(); return Effect.ON_FATES; } if (!forgetters.contains(author)) {",
                        GovernedSeedRunner.class),
                bug(
                        "a removed guest returns when its remover is cut off",
                        "ledger/plan/RevocationPlan.java",
                        "closings.putAll(restatements.removals());",
                        "",
                        LawsTest.class),
                bug(
                        "a replacement waits for the owner who invited it",
                        "nodeplane/admission/Inviter.java",
                        "JoinTerms.replacing(replaced, tags)",
                        "JoinTerms.NONE",
                        ShortHistories.class),
                bug(
                        "a tag that its last guest takes away restricts everybody",
                        "rules/Rulebook.java",
                        "givenTags.containsKey(tag) && !inherited.contains(tag)",
                        "false",
                        ShortHistories.class),
                bug(
                        "a promotion gives force to void facts",
                        "ledger/trust/Appointments.java",
                        "return taking.sequence() < entry.sequence() && taking.time() <= entry.time();",
                        "return true;",
                        LawsTest.class),
                bug(
                        "a checkpoint releases the rules",
                        "ledger/LastingEntries.java",
                        "case EventCodec.ACCESS_RULES, EventCodec.SUPERSEDING,",
                        "case EventCodec.SUPERSEDING,",
                        LawsTest.class),
                bug(
                        "no member passes on what a lost machine has closed",
                        "ledger/plan/ReviewPlan.java",
                        ".limit(MAX_COPIED)",
                        ".limit(0)",
                        LawsTest.class),
                bug(
                        "the highest version of a fact wins",
                        "ledger/trust/FactHistory.java",
                        "this.heads = findHeads();",
                        "this.heads = newestFirst.stream().limit(1).toList();",
                        LawsTest.class),
                bug(
                        "the highest version of a role wins",
                        "ledger/trust/RoleChange.java",
                        "return set.version() % RoleSet.VERSION_STEP != 0;",
                        "return true;",
                        LawsTest.class),
                bug(
                        "one rollback too many expels the founder and its invitees",
                        "ledger/Ledger.java",
                        "entry.author().equals(sender)",
                        "entry.author().equals(self)",
                        LawsTest.class),
                bug(
                        "an appointment beyond the limit is signed",
                        "ledger/plan/RolePlan.java",
                        "Limit.OWNERS.requireRoom(ledger, then);",
                        "",
                        LawsTest.class),
                bug(
                        "a removal beyond the limit is signed",
                        "ledger/plan/RolePlan.java",
                        "Limit.REMOVALS.requireRoom(ledger, then);",
                        "",
                        LawsTest.class),
                bug(
                        "invites are told to try again later at the limit of lasting entries",
                        "ledger/plan/Planner.java",
                        "Limit.ENTRIES.requireRoom(ledger);",
                        "",
                        LawsTest.class),
                bug(
                        "an outage is never retracted",
                        "detector/Reunion.java",
                        "if (!back.isEmpty()) {",
                        "if (back.size() > 1_000) {",
                        MassFailureTest.class),
                bug(
                        "a listed member waits for the author for ever",
                        "nodeplane/admission/Announcer.java",
                        "return Math.min(MAX_RETRACTION_MILLIS, ",
                        "return Math.max(8_000_000, ",
                        MassFailureTest.class),
                bug(
                        "a member believes the outage that lists it",
                        "ledger/Outages.java",
                        "if (takesSides && own != null",
                        "if (!takesSides && own != null",
                        MassFailureTest.class),
                bug(
                        "a member that is heard but does not answer is taken off the list",
                        "detector/Reunion.java",
                        "ask(node);\n            periodEndsAt",
                        "answered.add(node);\n            periodEndsAt",
                        MassFailureTest.class),
                bug(
                        "a list is believed at once while a split heals",
                        "detector/FailureDetector.java",
                        "return now < reunion.settledAt()",
                        "return now < Long.MIN_VALUE",
                        MassFailureTest.class),
                bug(
                        "the older of two entries about an outage stands",
                        "ledger/Outages.java",
                        "NEWEST.compare(one.entry, other.entry) >= 0",
                        "NEWEST.compare(one.entry, other.entry) <= 0",
                        MassFailureTest.class),
                bug(
                        "an outage outlasts the member's refutation",
                        "ledger/Records.java",
                        "outages.renewed(record);",
                        "",
                        OutageSeedRunner.class),
                bug(
                        "one that has left finds no rest",
                        "nodeplane/core/NodeCore.java",
                        "phase == Phase.RUNNING ? nextWorkMillis()",
                        "phase != Phase.IDLE ? nextWorkMillis()"));
    }
}
