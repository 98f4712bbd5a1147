package dev.weft.simulator.chat;

import static dev.weft.simulator.chat.ChatOracles.require;

import dev.weft.chat.conversation.ChatView;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.Gap;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.chat.core.attention.Additions;
import dev.weft.chat.core.attention.Targets;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.simulator.chat.ChatTruth.Said;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds what one honest machine shows against what the users did and what the other stores hold. */
final class ShownOracle {
    private final ChatWorld world;
    private final ChatMachine machine;
    private final Map<Said, List<Message>> held;

    ShownOracle(ChatWorld world, ChatMachine machine) {
        this.world = world;
        this.machine = machine;
        this.held = messagesOf(machine);
    }

    private Map<Said, List<Message>> messagesOf(ChatMachine holder) {
        return holder.messages().stream()
                .filter(message -> world.isGood(message.author()))
                .collect(Collectors.groupingBy(world.truth::said, LinkedHashMap::new, Collectors.toList()));
    }

    /** Each message is shown once, with the replies, edits and reactions that were meant for it and no others. */
    void check() {
        Targets targets = machine.core().targets();
        Map<Said, List<Message>> operations = new HashMap<>();
        held.forEach((said, copies) -> {
            long shown =
                    copies.stream().filter(copy -> !targets.isDuplicate(copy)).count();
            require(shown == 1, machine, "shows", said, shown, "times");
            Said meant = world.truth.targets.get(said);
            if (meant != null && copies.stream().noneMatch(Message::isErased)) {
                Optional<Said> found = targets.of(copies.get(0)).map(world.truth::said);
                require(
                        found.equals(Optional.of(meant).filter(held::containsKey)),
                        machine,
                        "shows",
                        said,
                        "under",
                        found,
                        "and not under",
                        meant);
                operations.computeIfAbsent(meant, key -> new ArrayList<>()).add(copies.get(0));
            }
        });
        held.forEach((said, copies) -> checkAdditions(copies.get(0), operations.getOrDefault(said, List.of())));
    }

    private void checkAdditions(Message message, List<Message> operations) {
        Set<String> meant = new TreeSet<>();
        if (message.isErased() && !message.content().isEdit()) {
            meant.add(" by " + message.author());
        }
        for (Message operation : operations) {
            String addition = operation.content().words() + " by " + operation.author();
            if (operation.content().isAddition() && !meant.remove(addition)) {
                meant.add(addition);
            }
        }
        Set<String> shown = new TreeSet<>();
        Additions additions = machine.core().additions();
        additions.changesOf(message).forEach(change -> shown.add(change.text() + " by " + message.author()));
        additions
                .reactionsTo(message)
                .forEach((emoji, authors) -> authors.forEach(author -> shown.add(emoji + " by " + author)));
        require(shown.equals(meant), machine, "shows", Said.of(message), "with", shown, "and not with", meant);
    }

    /**
     * Once all is calm, a peer has this machine's messages unless it keeps none so old, and the marks say so. A deleted
     * message that a lost one displaces is not sent again.
     */
    void checkAtRest(ChatMachine peer) {
        Set<Said> there = messagesOf(peer).keySet();
        held.forEach((said, copies) -> {
            if (!said.author().equals(machine.chatId())) {
                return;
            }
            if (copies.get(0) instanceof ConversationItem.Group group) {
                long number = group.entry().sequence();
                boolean isMarked = machine.disk.heldElsewhere(number).stream()
                        .anyMatch(mark -> mark.peer().equals(peer.chatId()));
                require(
                        there.contains(said)
                                || (group.isErased() && machine.mayFork)
                                || number < peer.disk.base(said.author()),
                        machine,
                        "never got",
                        said,
                        "number",
                        number,
                        "to",
                        peer);
                require(
                        isMarked || !there.contains(said),
                        machine,
                        "does not count that",
                        peer,
                        "has",
                        said,
                        "number",
                        number);
            } else if (copies.get(0) instanceof ConversationItem.Direct direct
                    && direct.message().isToRoom()) {
                checkRoom(direct, peer);
            }
        });
        for (Gap gap : machine.core().view().gaps()) {
            boolean saysLost =
                    gap.with().equals(Scope.GROUP) && gap.reason().contains("nobody") && world.isGood(gap.author());
            require(
                    !saysLost
                            || peer.disk
                                    .entries(gap.author(), gap.first(), gap.last(), 1)
                                    .isEmpty(),
                    machine,
                    "shows",
                    gap,
                    "though",
                    peer,
                    "has some");
        }
    }

    private void checkRoom(ConversationItem.Direct item, ChatMachine peer) {
        StoredDirect message = item.message();
        ChatView view = machine.core().view();
        Room room = view.rooms().stream()
                .filter(each -> each.id().equals(message.to()))
                .findFirst()
                .orElseThrow();
        Set<NodeId> holders = Evidence.storedBy(machine.disk.evidence(message.id()));
        List<NodeId> counted = view.readers(room, message.time(), holders);
        require(
                !world.truth.rooms.getOrDefault(room.id(), Set.of()).contains(peer)
                        || counted.stream().anyMatch(peer.lives::contains),
                machine,
                "leaves",
                peer,
                "out of the count of",
                message.text());
        if (Stream.of(machine, peer)
                .anyMatch(each -> !room.isMember(each.chatId()) || !RoomOracle.wasIn(room, each.chatId(), item))) {
            return;
        }
        boolean isThere = peer.disk.item(message.id()).isPresent();
        require(
                isThere
                        || !counted.contains(peer.chatId())
                        || (world.truth.wasOnDisk(peer.chatId(), message.id()) && world.plan.isShort()),
                machine,
                "never got",
                message.text(),
                "to",
                peer);
        require(
                !isThere || holders.contains(peer.chatId()),
                machine,
                "does not count that",
                peer,
                "has",
                message.text());
    }
}
