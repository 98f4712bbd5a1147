package dev.weft.chat.conversation;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The entry in which a message to everyone was first written. A restored chat may have used a number twice, so the hash
 * identifies the message. A copy that is sent again under a new number names its original by two parents of its own
 * author, which earlier versions accept: the first has the hash, and the second has the hybrid time in its place.
 */
public record Original(long sequence, long shortHash, long time) {
    /** The entry itself, unless it is a copy. */
    public static Original of(Entry entry) {
        return ofCopy(entry, GroupBody.ofStored(entry))
                .orElseGet(() -> new Original(entry.sequence(), Stubs.shortHash(entry), entry.time()));
    }

    /** Empty if the entry is no copy. */
    public static Optional<Original> ofCopy(Entry entry, GroupBody body) {
        List<GroupBody.Parent> parents = body.parents();
        if (parents.size() != 2 || parents.get(0).sequence() >= entry.sequence()) {
            return Optional.empty();
        }
        Original named = new Original(
                parents.get(0).sequence(),
                parents.get(0).shortHash(),
                parents.get(1).shortHash());
        return named.asParents(entry.author()).equals(parents) ? Optional.of(named) : Optional.empty();
    }

    /** The parents of a copy. */
    public List<GroupBody.Parent> asParents(NodeId author) {
        return List.of(new GroupBody.Parent(author, sequence, shortHash), new GroupBody.Parent(author, sequence, time));
    }
}
