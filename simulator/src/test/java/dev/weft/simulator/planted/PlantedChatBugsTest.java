package dev.weft.simulator.planted;

import dev.weft.simulator.chat.ChatSeedRunner;
import dev.weft.simulator.planted.PlantedSource.Bug;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** The chat's simulator finds bugs that are planted on purpose. */
@Tag("slow")
class PlantedChatBugsTest extends PlantedBugs {
    private static final int SEEDS_WITHOUT_BUG = 40;
    private static final int MAX_SEEDS_WITH_BUG = 200;

    PlantedChatBugsTest() {
        super(MAX_SEEDS_WITH_BUG, SEEDS_WITHOUT_BUG, ChatSeedRunner.class);
    }

    private static Bug bug(String name, String file, String line, String bug) {
        return new Bug(
                name,
                Path.of("../messaging-app/src/main/java/dev/weft/chat").resolve(file),
                line,
                bug,
                ChatSeedRunner.class);
    }

    static List<Bug> bugs() {
        return List.of(
                bug(
                        "a receipt goes out before its message is stored",
                        "core/step/Outbox.java",
                        "ChatStep step = new ChatStep(writes, sends, closes, notices, logs);\n        writes = new ArrayList<>();",
                        """
                        boolean isEarly = writes.stream().anyMatch(write -> write instanceof StoreWrite.ItemAdded added
                                && added.item() instanceof dev.weft.chat.conversation.ConversationItem.Direct direct
                                && !direct.message().isOutgoing());
                        ChatStep step = new ChatStep(isEarly ? List.of() : writes, sends, closes, notices, logs);
                        writes = isEarly ? writes : new ArrayList<>();
                        """),
                bug(
                        "peers are told of messages that are not stored yet",
                        "core/step/Outbox.java",
                        "ChatStep step = new ChatStep(writes, sends, closes, notices, logs);\n        writes = new ArrayList<>();",
                        """
                        boolean isEarly = writes.stream().anyMatch(write -> write instanceof StoreWrite.ItemAdded added
                                && added.item() instanceof dev.weft.chat.conversation.ConversationItem.Group group
                                && group.origin() != dev.weft.chat.conversation.Origin.WRITTEN);
                        ChatStep step = new ChatStep(isEarly ? List.of() : writes, sends, closes, notices, logs);
                        writes = isEarly ? writes : new ArrayList<>();
                        """),
                bug(
                        "a direct message counts as known for a while only",
                        "core/direct/DirectInbox.java",
                        "if (known.isPresent()) {",
                        "if (known.filter(old -> now.wallMillis() - old.storedAtMillis() < 5_000).isPresent()) {"),
                bug(
                        "a direct message that came twice in one step counts as new",
                        "core/direct/DirectInbox.java",
                        "StoredDirect found = fresh.get(id);",
                        "StoredDirect found = null;"),
                bug(
                        "another message with the same number counts as delivered",
                        "core/group/DeliveryMarks.java",
                        "if (Stubs.isSame(here, entry)) {",
                        "if (true) {"),
                bug(
                        "an erased direct message keeps its sealed form",
                        "core/Eraser.java",
                        ": stored.wireHash();",
                        ": stored.wire();"),
                bug(
                        "the edits of a deleted message keep their words",
                        "core/Eraser.java",
                        "return content.isEdit()",
                        "return false && content.isEdit()"),
                bug(
                        "anybody can pass a message off as deleted",
                        "core/group/GroupIntake.java",
                        "isStub && !isBacked(entry, body, from)",
                        "false"),
                bug(
                        "all above a message that was shown counts as read",
                        "core/attention/Notifier.java",
                        "new StoreWrite.Flagged(id, false)",
                        "new StoreWrite.MarkedRead(Scope.ALL, context.message(id).orElseThrow().position())"),
                bug(
                        "what a member wrote before it heard of its removal stays with those who got it",
                        "core/rooms/RoomReaders.java",
                        "room.isMember(from)",
                        "false"),
                bug(
                        "nobody hears that a member has left a room",
                        "core/rooms/RoomRegistry.java",
                        "change.time() > until",
                        "change.time() > until || change.kind() == Room.Kind.LEFT"),
                bug("a displaced message is not sent again", "core/group/Resends.java", "displaced.add(sequence);", ""),
                bug(
                        "a reply finds its target by the number alone",
                        "core/group/Feeds.java",
                        "Original.of(entry).shortHash() == shortHash)",
                        "true)"),
                bug(
                        "a gap of one message is hidden",
                        "core/group/Gaps.java",
                        "if (gaps.size() < ChatLimits.MAX_GAPS) {",
                        "if (gaps.size() < ChatLimits.MAX_GAPS && hole.size() > 1) {"),
                bug(
                        "a receipt without signature counts",
                        "core/frame/Receipt.java",
                        "&& crypto.verify(receiver, signedBytes(network), signature);",
                        ";"),
                bug(
                        "nobody is asked what there is of the own feed",
                        "core/group/OwnFeed.java",
                        "if (hasGivenUp || (!isMissing && (isWaitOver || (hasRoster && hasHeardAll())))) {",
                        "if (true) {"),
                bug(
                        "a retry has a new id",
                        "core/direct/DirectOutbox.java",
                        "context.send(connection, new Frame.Direct(found.message.wire()));",
                        """
                        byte[] wire = found.message.wire();
                        StoreWrite.PeerKnown to = peers.get(found.message.to()).orElseThrow();
                        if (!found.message.reason().isEmpty() || found.retries.peek() > 2 * context.config.retryMillis()) {
                            MessageId.Direct other = new MessageId.Direct(context.random.nextLong(), context.random.nextLong());
                            wire = DirectMessage.sign(context.crypto, context.identity.signing(), context.config.network(), other,
                                    context.self, to.chatId(), found.message.time(), 1, sealing.seal(found.message.text(),
                                            other, context.self, to.chatId(), to.seal(), PrivateKey32.random(context.random))
                                            .orElseThrow()).encode();
                        }
                        context.send(connection, new Frame.Direct(wire));
                        """),
                bug(
                        "messages stand in the order in which they came",
                        "conversation/ConversationItem.java",
                        "return positionOf(entry);",
                        "return new Position(arrival, entry.author(), entry.sequence());"),
                bug(
                        "the signature of a group message is not looked at",
                        "core/group/GroupIntake.java",
                        "if (body == null || (!isStub && !signatures.isGood(entry))) {",
                        "if (body == null) {"),
                bug(
                        "a forged message speaks for the one before it",
                        "core/group/Signatures.java",
                        "(next != null && verdicts.getOrDefault(next, false))",
                        "next != null"),
                bug(
                        "peers are told of messages that a loss of power may take away",
                        "core/step/ChatStep.java",
                        "return sends.isEmpty() && writes",
                        "return writes"),
                bug(
                        "what was under way when a connection broke is forgotten",
                        "core/direct/DirectOutbox.java",
                        "found.connection = 0;\n                found.retryAtMillis = Long.MAX_VALUE;\n                move(",
                        "found.connection = 0;\n                found.retryAtMillis = Long.MAX_VALUE;\n                if (false) move("),
                bug(
                        "what was queued is forgotten at a start",
                        "core/direct/DirectOutbox.java",
                        "open.put(stored.id(), found);\n            if (",
                        "if (stored.state() != DirectState.QUEUED) {\n open.put(stored.id(), found);\n }\n if ("),
                bug(
                        "own messages do not wait for the clocks of others",
                        "core/step/CoreContext.java",
                        "if (isNear(time)) {\n            follow(time);",
                        "if (isNear(time)) {"),
                bug(
                        "who writes in the year 3000 is followed by nobody",
                        "core/step/CoreContext.java",
                        "return time <= Math.max(ChatLimits.LATE_TIME, lastTime) + ChatLimits.LATE_STEP;",
                        "return time <= ChatLimits.LATE_TIME;"),
                bug(
                        "what is queued for a machine that was installed anew waits for ever",
                        "core/step/Peers.java",
                        "if (get(chatId).filter(StoreWrite.PeerKnown::isReplaced).isPresent()) {",
                        "if (chatId.high() == 0) {"),
                bug(
                        "what was dropped is asked for again",
                        "core/group/AuthorFeed.java",
                        "missing.remove(0, base - 1);",
                        "missing.remove(0, 0);"),
                bug(
                        "the numbers of an author need not fit the order",
                        "core/group/GroupIntake.java",
                        "return before.map(Entry::time).orElse(0L) < entry.time()",
                        "return true || before.map(Entry::time).orElse(0L) < entry.time()"));
    }
}
