package dev.weft.controlplane.feed;

import dev.weft.controlplane.identity.NodeId;

/**
 * All ids that begin with the same bits.
 *
 * @param first the lowest of them
 * @param depth they share the first {@link #BITS} · depth bits
 */
public record Bucket(NodeId first, int depth) {
    /** The number of bits that split a bucket into its {@link #CHILDREN} children. */
    public static final int BITS = 6;

    public static final int CHILDREN = 1 << BITS;

    /** It is infeasible to find two keys whose ids share a prefix this long. */
    public static final int MAX_DEPTH = 20;

    /** Every id. */
    public static final Bucket ALL = new Bucket(new NodeId(0, 0), 0);

    public Bucket {
        if (depth < 0 || depth > MAX_DEPTH) {
            throw new IllegalArgumentException("depth " + depth);
        }
        if ((first.high() & tail(depth, 0)) != 0 || (first.low() & tail(depth, Long.SIZE)) != 0) {
            throw new IllegalArgumentException(first + " begins no bucket of depth " + depth);
        }
    }

    /** The highest id in it. */
    public NodeId last() {
        return new NodeId(first.high() | tail(depth, 0), first.low() | tail(depth, Long.SIZE));
    }

    public boolean contains(NodeId id) {
        return first.compareTo(id) <= 0 && id.compareTo(last()) <= 0;
    }

    /** Returns the child bucket with the given index. */
    public Bucket child(int index) {
        int position = depth * BITS;
        long bits = index;
        long high = first.high();
        long low = first.low();
        for (int i = 0; i < BITS; i++) {
            long bit = (bits >>> (BITS - 1 - i)) & 1;
            if (position + i < Long.SIZE) {
                high |= bit << (Long.SIZE - 1 - position - i);
            } else {
                low |= bit << (2 * Long.SIZE - 1 - position - i);
            }
        }
        return new Bucket(new NodeId(high, low), depth + 1);
    }

    /** Returns the index of the child that contains the id, which must be in this bucket. */
    public int indexOf(NodeId id) {
        return index(id, depth);
    }

    /** Extracts the id's child index at the given depth. */
    static int index(NodeId id, int depth) {
        int end = (depth + 1) * BITS;
        long bits;
        if (end <= Long.SIZE) {
            bits = id.high() >>> (Long.SIZE - end);
        } else if (end - BITS >= Long.SIZE) {
            bits = id.low() >>> (2 * Long.SIZE - end);
        } else {
            bits = (id.high() << (end - Long.SIZE)) | (id.low() >>> (2 * Long.SIZE - end));
        }
        return (int) (bits & (CHILDREN - 1));
    }

    /** Returns a mask of the bits in one half of an id that a bucket of this depth does not fix. */
    private static long tail(int depth, int halfStart) {
        int fixed = Math.min(Math.max(depth * BITS - halfStart, 0), Long.SIZE);
        return fixed == Long.SIZE ? 0 : -1L >>> fixed;
    }
}
