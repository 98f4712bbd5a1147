package dev.weft.controlplane.planes;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A text file that lists all members of a network and is signed by one of them. It has human-readable lines, one line
 * per entry, and the signature. Editing or truncating the file invalidates it.
 *
 * @param network the network that the members belong to
 * @param exporter the member that wrote the file
 * @param exportedAt by the exporter's clock
 * @param entries in dependency order
 */
public record MembersFile(NetworkId network, NodeId exporter, Instant exportedAt, List<Entry> entries) {
    public static final long MAX_BYTES = 256L * 1024 * 1024;

    private static final String TITLE = "weft members 1";
    private static final String NETWORK = "network ";
    private static final String BY = "by ";
    private static final String AT = "at ";
    private static final String COMMENT = "# ";
    private static final String ENTRY = "entry ";
    private static final String SIGNATURE = "signature ";

    public MembersFile {
        entries = List.copyOf(entries);
    }

    /** Renders the ledger as a signed members file. */
    public static String write(LedgerCopy ledger, Instant now, PrivateKey32 signingKey, Crypto crypto) {
        StringBuilder text = new StringBuilder();
        line(text, TITLE, "");
        line(text, NETWORK, ledger.view().network());
        line(text, BY, ledger.self());
        line(text, AT, now);
        line(text, COMMENT, "network " + ledger.view().networkName() + ", exported by " + ledger.nameOf(ledger.self()));
        for (Member member : ledger.view().members()) {
            String address = member.meshIp4() == null
                    ? member.meshIp6().getHostAddress()
                    : member.meshIp4().getHostAddress();
            line(
                    text,
                    COMMENT,
                    member.id() + " " + address + " " + member.status().word() + " " + member.name());
        }
        for (Entry entry : EntryOrder.of(ledger.entries())) {
            line(text, ENTRY, Base64.getEncoder().encodeToString(entry.wire()));
        }
        byte[] signature = crypto.sign(signingKey, text.toString().getBytes(StandardCharsets.UTF_8));
        line(text, SIGNATURE, Base64.getEncoder().encodeToString(signature));
        return text.toString();
    }

    private static void line(StringBuilder text, String key, Object value) {
        text.append(key).append(value).append('\n');
    }

    /**
     * Parses a members file. Line ends, blanks around lines and empty lines do not matter, because copying changes
     * them.
     *
     * @throws MalformedException when the text is not a members file, or was changed after signing
     */
    public static MembersFile parse(String copy, Crypto crypto) throws MalformedException {
        String text = copy.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n", "", "\n"));
        if (!text.startsWith(TITLE + '\n')) {
            throw new MalformedException(text.isBlank() ? "it is empty" : "its first line is not '" + TITLE + "'");
        }
        int last = text.lastIndexOf('\n' + SIGNATURE) + 1;
        if (last == 0) {
            throw new MalformedException("it ends before its signature");
        }
        List<Entry> entries = new ArrayList<>();
        NetworkId network = null;
        NodeId exporter = null;
        Instant at = null;
        try {
            for (String line : text.substring(TITLE.length() + 1, last).split("\n", -1)) {
                if (line.startsWith(ENTRY)) {
                    byte[] wire = Base64.getDecoder().decode(line.substring(ENTRY.length()));
                    entries.add(Entry.decode(wire, LedgerLimits.MAX_ENTRY_BYTES));
                } else if (line.startsWith(NETWORK)) {
                    network = NetworkId.parse(line.substring(NETWORK.length()));
                } else if (line.startsWith(BY)) {
                    exporter = NodeId.parse(line.substring(BY.length()));
                } else if (line.startsWith(AT)) {
                    at = Instant.parse(line.substring(AT.length()));
                } else if (!line.isEmpty() && !line.startsWith(COMMENT)) {
                    throw new MalformedException(
                            "it has a line of no known kind, perhaps the rest of one that was wrapped");
                }
            }
            if (network == null || exporter == null || at == null) {
                throw new MalformedException("its network, exporter or date is missing");
            }
            byte[] signature = Base64.getDecoder().decode(text.substring(last + SIGNATURE.length(), text.length() - 1));
            requireSignature(text.substring(0, last), signature, exporter, entries, crypto);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new MalformedException("a line of it is damaged (" + e.getMessage() + ")", e);
        }
        return new MembersFile(network, exporter, at, entries);
    }

    private static void requireSignature(
            String signed, byte[] signature, NodeId exporter, List<Entry> entries, Crypto crypto)
            throws MalformedException {
        Entry own = entries.stream()
                .filter(entry -> entry.author().equals(exporter))
                .findFirst()
                .orElseThrow(() -> new MalformedException("it has no entry by the member that wrote it"));
        if (!crypto.verify(own.authorKey(), signed.getBytes(StandardCharsets.UTF_8), signature)) {
            throw new MalformedException("it was changed after " + exporter.shortText() + " signed it");
        }
    }
}
