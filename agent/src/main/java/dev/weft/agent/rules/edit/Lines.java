package dev.weft.agent.rules.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.eclipse.jgit.diff.Edit;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.Sequence;
import org.eclipse.jgit.diff.SequenceComparator;
import org.eclipse.jgit.merge.MergeAlgorithm;
import org.eclipse.jgit.merge.MergeChunk;

/** Lines of text, compared and merged by JGit. */
final class Lines extends Sequence {
    private static final SequenceComparator<Lines> EXACTLY = new SequenceComparator<>() {
        @Override
        public boolean equals(Lines one, int at, Lines other, int otherAt) {
            return one.lines.get(at).equals(other.lines.get(otherAt));
        }

        @Override
        public int hash(Lines some, int at) {
            return some.lines.get(at).hashCode();
        }
    };

    private final List<String> lines;

    /** A place that both sides have changed. */
    record Conflict(List<String> base, List<String> ours, List<String> theirs) {}

    private Lines(List<String> lines) {
        this.lines = lines;
    }

    @Override
    public int size() {
        return lines.size();
    }

    /** All lines of both, each after a minus, a plus or a space. */
    static List<String> diff(List<String> before, List<String> after) {
        List<String> marked = new ArrayList<>();
        int next = 0;
        for (Edit edit : new HistogramDiff().diff(EXACTLY, new Lines(before), new Lines(after))) {
            before.subList(next, edit.getBeginA()).forEach(line -> marked.add(" " + line));
            before.subList(edit.getBeginA(), edit.getEndA()).forEach(line -> marked.add("-" + line));
            after.subList(edit.getBeginB(), edit.getEndB()).forEach(line -> marked.add("+" + line));
            next = edit.getEndA();
        }
        before.subList(next, before.size()).forEach(line -> marked.add(" " + line));
        return marked;
    }

    /** @param resolver gives the lines that take the place of a conflict */
    static List<String> merge(
            List<String> base, List<String> ours, List<String> theirs, Function<Conflict, List<String>> resolver) {
        List<List<String>> sides = List.of(base, ours, theirs);
        List<String> merged = new ArrayList<>();
        List<String> oursThere = List.of();
        List<String> baseThere = List.of();
        for (MergeChunk chunk :
                new MergeAlgorithm().merge(EXACTLY, new Lines(base), new Lines(ours), new Lines(theirs))) {
            List<String> part = sides.get(chunk.getSequenceIndex()).stream()
                    .limit(Math.max(0, chunk.getEnd()))
                    .skip(Math.max(0, chunk.getBegin()))
                    .toList();
            switch (chunk.getConflictState()) {
                case NO_CONFLICT -> merged.addAll(part);
                case FIRST_CONFLICTING_RANGE -> oursThere = part;
                case BASE_CONFLICTING_RANGE -> baseThere = part;
                case NEXT_CONFLICTING_RANGE -> merged.addAll(resolver.apply(new Conflict(baseThere, oursThere, part)));
            }
        }
        return merged;
    }
}
