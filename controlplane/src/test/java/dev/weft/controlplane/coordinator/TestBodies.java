package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.coordinator.protocol.Bodies.Compared;
import dev.weft.controlplane.coordinator.protocol.Bodies.Entries;
import dev.weft.controlplane.coordinator.protocol.Bodies.Feed;
import dev.weft.controlplane.coordinator.protocol.JsonText;
import java.util.HexFormat;
import java.util.List;

/** The responses of a coordinator that secretly serves another network. */
final class TestBodies {
    private TestBodies() {}

    static byte[] foreign(String path, CoordinatorWorld other, List<byte[]> entries) {
        if (path.equals(EntryExchange.WANTED)) {
            return JsonText.write(new Entries(entries, false));
        }
        var feeds = other.machine(1).ledger.feeds();
        return JsonText.write(new Compared(
                HexFormat.of().toHexDigits(feeds.digest()),
                2,
                0,
                true,
                List.of(),
                feeds.authors().stream()
                        .map(author -> new Feed(
                                author.toString(),
                                feeds.rank(author),
                                HexFormat.of().toHexDigits(feeds.digestOf(author))))
                        .toList()));
    }
}
