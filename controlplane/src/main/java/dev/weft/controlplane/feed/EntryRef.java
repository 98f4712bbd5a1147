package dev.weft.controlplane.feed;

import dev.weft.controlplane.identity.NodeId;

/**
 * Identifies an entry.
 *
 * @param author the author of its feed
 * @param sequence its number in the feed, starting at 1
 */
public record EntryRef(NodeId author, long sequence) implements Comparable<EntryRef> {
    @Override
    public int compareTo(EntryRef other) {
        int order = author.compareTo(other.author);
        return order != 0 ? order : Long.compare(sequence, other.sequence);
    }

    /** {@code AUTHOR/SEQUENCE}. */
    @Override
    public String toString() {
        return author + "/" + sequence;
    }

    /** {@code AUTHOR/SEQUENCE} with the author's short id, for display. */
    public String shortText() {
        return author.shortText() + "/" + sequence;
    }

    /** Written explicitly: the generated version uses method handles, which are slow for keys of heavily used maps. */
    @Override
    public boolean equals(Object other) {
        return other instanceof EntryRef ref && sequence == ref.sequence && author.equals(ref.author);
    }

    @Override
    public int hashCode() {
        return 31 * author.hashCode() + Long.hashCode(sequence);
    }
}
