package dev.weft.controlplane.identity;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What holds for every machine that joins with an invite. The terms are part of the signed invite, and so of each
 * admission: no agent can know the machine without knowing them.
 *
 * @param tags the machine's tags in the access rules, sorted
 * @param ephemeralSeconds after how long an absence the machine is removed; 0 for a permanent member
 */
public record JoinTerms(List<String> tags, long ephemeralSeconds) {
    public static final JoinTerms NONE = new JoinTerms(List.of(), 0);

    private static final int MAX_TAGS = 8;
    private static final int MAX_TAG_LENGTH = 32;

    /** Of all tags together, so that two admissions fit into one introduction. */
    private static final int MAX_TAG_CHARACTERS = 64;

    private static final Duration MIN_EPHEMERAL = Duration.ofMinutes(1);
    private static final Duration MAX_EPHEMERAL = Duration.ofDays(30);
    /** A replacement travels as a tag, which only an owner may give. */
    private static final String PREDECESSOR = "for-";

    private static final Pattern TAG = Pattern.compile("[a-z0-9]([a-z0-9-]{0,30}[a-z0-9])?");

    public JoinTerms {
        tags = checkTags(tags.stream().distinct().sorted().toList());
        if (!fits(tags)) {
            throw new IllegalArgumentException(
                    "an invite has at most " + MAX_TAGS + " tags, with " + MAX_TAG_CHARACTERS + " characters in all");
        }
        if (ephemeralSeconds != 0
                && (ephemeralSeconds < MIN_EPHEMERAL.toSeconds() || ephemeralSeconds > MAX_EPHEMERAL.toSeconds())) {
            throw new IllegalArgumentException("an ephemeral member may be absent for 1 minute to 30 days");
        }
    }

    /** The terms of a machine that takes a member's place. They repeat that member's tags where these fit. */
    public static JoinTerms replacing(NodeId predecessor, List<String> tags) {
        List<String> all = new ArrayList<>(tags);
        all.add(PREDECESSOR + predecessor);
        return new JoinTerms(fits(all) ? all : List.of(PREDECESSOR + predecessor), 0);
    }

    /** Returns the tags if they are few enough and each is a valid name. */
    public static List<String> checkTags(List<String> tags) {
        for (String tag : tags) {
            if (!TAG.matcher(tag).matches()) {
                throw new IllegalArgumentException(
                        "'" + tag + "' is not a valid name for a tag: use up to 32 lower-case"
                                + " letters, digits and '-', and no '-' at the start or the end"
                                + NodeName.suggestion(tag, MAX_TAG_LENGTH));
            }
        }
        if (tags.size() > MAX_TAGS) {
            throw new IllegalArgumentException("a machine has at most " + MAX_TAGS + " tags");
        }
        return tags;
    }

    private static boolean fits(List<String> tags) {
        return tags.size() <= MAX_TAGS && String.join("", tags).length() <= MAX_TAG_CHARACTERS;
    }

    /** The member whose place the machine takes. */
    public Optional<NodeId> predecessor() {
        return tags.stream().flatMap(tag -> predecessorIn(tag).stream()).findFirst();
    }

    private static Optional<NodeId> predecessorIn(String tag) {
        try {
            return tag.startsWith(PREDECESSOR)
                    ? Optional.of(NodeId.parse(tag.substring(PREDECESSOR.length())))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The tags for access rules, and the lifetime. */
    public JoinTerms withoutPredecessor() {
        return new JoinTerms(
                tags.stream().filter(tag -> predecessorIn(tag).isEmpty()).toList(), ephemeralSeconds);
    }

    public boolean isEphemeral() {
        return ephemeralSeconds > 0;
    }

    public boolean isNone() {
        return equals(NONE);
    }

    void encode(CborWriter writer) {
        writer.array(2).array(tags.size());
        tags.forEach(writer::text);
        writer.end().number(ephemeralSeconds).end();
    }

    static JoinTerms decode(CborReader reader) throws MalformedException {
        reader.array(2);
        List<String> tags = new ArrayList<>();
        for (int left = reader.array(0, MAX_TAGS); left > 0; left--) {
            tags.add(reader.text(MAX_TAG_CHARACTERS));
        }
        reader.end();
        long seconds = reader.number(0, MAX_EPHEMERAL.toSeconds());
        reader.end();
        try {
            return new JoinTerms(tags, seconds);
        } catch (IllegalArgumentException e) {
            throw new MalformedException(String.valueOf(e.getMessage()));
        }
    }
}
