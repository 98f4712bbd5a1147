package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/**
 * Splits the text of access rules across entries. The text is compressed, since it repeats member names, and identified
 * by its digest, so that parts of different texts are never combined.
 */
public final class RulesText {
    /** Maximum size before compression. */
    public static final int MAX_BYTES = 256 * 1024;

    /** Maximum parts for a member that may not invite, whose rules bind only itself. */
    public static final int MAX_OWN_PARTS = 2;

    /** The most texts that one text names as replaced. */
    public static final int MAX_REPLACED = 32;

    /** Begins the last line, which names the texts of the same author that this one replaces. */
    private static final String REPLACES = "#weft: replaces";

    /** Version 0.8 writes the line without this, and only in a forked feed. Its texts also replace by their numbers. */
    private static final String ONLY = " only";

    /** Begins the line that makes an owner's text the network's rules. */
    private static final String NETWORK = "#weft: network";

    /**
     * The line of a text that replaces none. Version 0.3 lets it replace the earlier ones of its signer all the same.
     */
    private static final String BESIDE = "#weft: beside";

    /** Begins the line that says what a revocation has put the text beside the others for; a comment to version 0.5. */
    private static final String SIDE = "#weft: side";

    private static final Pattern SIDE_LINE = Pattern.compile("\n" + SIDE + " (with|without) ([a-z0-9-]{1,63})\n");
    private static final Pattern NETWORK_LINE = Pattern.compile("\n" + NETWORK + " ([0-9]{1,9})([ 0-9a-f]*)\n");

    /**
     * The place of a text among the network's rules.
     *
     * @param version higher than that of every text that its signer knew
     * @param replaces the first 8 bytes of the hash of the last entry of each text by another owner that it replaces
     */
    public record Edition(int version, Set<Long> replaces) {
        /** The founder's texts need no such line while no other owner has signed any. */
        public static final Edition FIRST = new Edition(0, Set.of());
    }

    /**
     * Whether a text has the changes that a revoked owner signed after its cut, or is free of them.
     *
     * @param revoked that owner's name
     */
    public record Side(boolean hasChanges, String revoked) {}

    private RulesText() {}

    /** Adds the line that names the side. */
    public static String withSide(String text, Side side) {
        return text + "\n" + SIDE + (side.hasChanges() ? " with " : " without ") + side.revoked();
    }

    /** What {@link #withSide} added to the text. */
    public static Optional<Side> side(String text) {
        Matcher line = SIDE_LINE.matcher(text);
        return line.find() ? Optional.of(new Side(line.group(1).equals("with"), line.group(2))) : Optional.empty();
    }

    /** Adds the line that makes the text the network's rules. */
    public static String withEdition(String text, Edition edition) {
        return text
                + line(
                        NETWORK + " " + edition.version(),
                        edition.replaces().stream().sorted());
    }

    /**
     * Makes the text one of the network's that applies beside all earlier ones, except those that the edition names.
     */
    public static String beside(String text, Edition edition) {
        return withEdition(text + "\n" + BESIDE, edition);
    }

    /** Makes it a text that replaces none of its author's. */
    public static String besideOwn(String text) {
        return text + "\n" + BESIDE + "\n";
    }

    /** Whether {@link #beside} made the text. */
    public static boolean isBeside(String text) {
        return text.contains("\n" + BESIDE + "\n");
    }

    /** The text without the lines that give it a place among others. */
    public static String withoutPlace(String text) {
        return text.lines()
                .filter(line -> Stream.of(NETWORK, REPLACES, BESIDE, SIDE).noneMatch(line::startsWith))
                .collect(Collectors.joining("\n"))
                .strip();
    }

    /** What {@link #withEdition} added to the text. */
    public static Optional<Edition> edition(String text) {
        Matcher line = NETWORK_LINE.matcher(text);
        return line.find()
                ? Optional.of(new Edition(
                        Integer.parseInt(line.group(1)), hashesIn(line.group(2)).collect(Collectors.toSet())))
                : Optional.empty();
    }

    /** Adds the line that names, by their digests, all earlier texts of its author that this one replaces. */
    public static String replacing(String text, List<Long> digests) {
        return text + line(REPLACES + ONLY, digests.stream().limit(MAX_REPLACED));
    }

    private static String line(String beginning, Stream<Long> hashes) {
        return hashes.map(hash -> " " + HexFormat.of().toHexDigits(hash))
                .collect(Collectors.joining("", "\n" + beginning, "\n"));
    }

    private static Stream<Long> hashesIn(String line) {
        return Stream.of(line.split("\\s"))
                .filter(word -> word.matches("[0-9a-f]{16}"))
                .map(HexFormat::fromHexDigitsToLong);
    }

    /** Whether {@link #replacing} made the text. */
    public static boolean replacesOnlyNamed(String text) {
        return text.contains("\n" + REPLACES + ONLY);
    }

    /** The digests that {@link #replacing} added to the text. */
    public static List<Long> replaced(String text) {
        int start = text.lastIndexOf("\n" + REPLACES);
        return start < 0
                ? List.of()
                : hashesIn(text.substring(start)).limit(MAX_REPLACED).toList();
    }

    /**
     * The entries to write, in their order.
     *
     * @throws IllegalArgumentException when the text is too long
     */
    public static List<AccessRules> split(String text, long trialMillis) {
        byte[] plain = text.getBytes(StandardCharsets.UTF_8);
        byte[] packed = pack(plain);
        int parts = Math.max(1, (packed.length + AccessRules.MAX_PIECE_BYTES - 1) / AccessRules.MAX_PIECE_BYTES);
        if (plain.length > MAX_BYTES || parts > AccessRules.MAX_PARTS) {
            throw new IllegalArgumentException("the rules take " + parts + " entries and " + plain.length
                    + " bytes, and at most " + AccessRules.MAX_PARTS + " and " + MAX_BYTES
                    + " are allowed: use tags to shorten them");
        }
        List<AccessRules> entries = new ArrayList<>();
        for (int part = 1; part <= parts; part++) {
            int from = (part - 1) * AccessRules.MAX_PIECE_BYTES;
            byte[] piece =
                    Arrays.copyOfRange(packed, from, Math.min(packed.length, from + AccessRules.MAX_PIECE_BYTES));
            entries.add(new AccessRules(digest(plain), part, parts, trialMillis, piece));
        }
        return entries;
    }

    /** Reassembles the text; empty unless these are all the parts of one text. */
    public static Optional<String> join(List<AccessRules> parts) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        parts.forEach(part -> packed.writeBytes(part.piece()));
        return unpack(packed.toByteArray())
                .filter(plain ->
                        !parts.isEmpty() && digest(plain) == parts.get(0).digest())
                .map(plain -> new String(plain, StandardCharsets.UTF_8));
    }

    private static long digest(byte[] plain) {
        return ByteBuffer.wrap(Hashes.sha256(plain)).getLong();
    }

    private static byte[] pack(byte[] plain) {
        try (Deflater deflater = new Deflater(Deflater.BEST_COMPRESSION, true)) {
            return new DeflaterInputStream(new ByteArrayInputStream(plain), deflater).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<byte[]> unpack(byte[] packed) {
        try (Inflater inflater = new Inflater(true)) {
            return Optional.of(new InflaterInputStream(new ByteArrayInputStream(packed), inflater)
                            .readNBytes(MAX_BYTES + 1))
                    .filter(plain -> plain.length <= MAX_BYTES);
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
