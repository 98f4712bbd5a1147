package dev.weft.controlplane.coordinator.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.coordinator.protocol.Datagram.Kind;
import dev.weft.controlplane.coordinator.protocol.StatusChanges.Heard;
import dev.weft.controlplane.coordinator.protocol.Update.Notice;
import dev.weft.controlplane.coordinator.protocol.Update.Window;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DatagramTest {
    private static final NodeId NODE = new NodeId(-1, -2);
    private static final long MOST = Long.MAX_VALUE;

    private final Crypto crypto = new BouncyCastleCrypto();
    private final Session session = Session.derive(crypto, new byte[] {1}, NODE, 7);
    private final Random random = new Random(1);

    private byte[] send(Kind kind, byte[] plain) throws MalformedException {
        byte[] wire =
                Datagram.seal(crypto, session.key(), kind, NODE, -5, 9, plain).encode();
        assertThat(wire).hasSizeLessThanOrEqualTo(Datagram.MAX_BYTES);
        byte[] opened = Datagram.decode(wire).open(crypto, session.key());
        assertThat(opened).isEqualTo(plain);
        return plain;
    }

    /** Any entry that a ledger accepts fits into one datagram, even with the largest header values. */
    @Test
    void theLargestEntryFits() throws MalformedException {
        byte[] entry = new byte[LedgerLimits.MAX_ENTRY_BYTES];
        random.nextBytes(entry);
        assertThat(entry.length + 3)
                .isLessThanOrEqualTo(Report.ENTRY_BUDGET_BYTES)
                .isLessThanOrEqualTo(Update.BUDGET_BYTES);

        Report report =
                Report.decode(send(Kind.REPORT, new Report(-1, MOST, -1, MOST, MOST, true, List.of(entry)).encode()));
        assertThat(report.own().get(0)).isEqualTo(entry);

        Window window = new Window(MOST, MOST, MOST);
        Update update =
                new Update(MOST, Notice.FORGOTTEN, -1, MOST, window, StatusChanges.none(window), List.of(entry));
        assertThat(Update.decode(send(Kind.UPDATE, update.encode())).entries().get(0))
                .isEqualTo(entry);
    }

    @Test
    void fullBatchOfStatusesFitsIntoADatagram() throws MalformedException {
        Map<NodeId, Heard> changes = new LinkedHashMap<>();
        while (changes.size() < Update.BUDGET_BYTES / StatusChanges.BYTES_BY_ID) {
            changes.put(new NodeId(random.nextLong(), random.nextLong()), Heard.SUSPECT);
        }
        Window window = new Window(MOST, MOST, MOST);
        Update update = new Update(
                MOST, Notice.NONE, -1, MOST, window, new StatusChanges(window, changes, Map.of()), List.of());
        assertThat(Update.decode(send(Kind.UPDATE, update.encode())).statuses().changes())
                .isEqualTo(changes);
    }

    @Test
    void statusesByIndexFitIntoADatagramInLargerBatches() throws MalformedException {
        Map<Integer, Heard> changes = new LinkedHashMap<>();
        while (changes.size() < Update.BUDGET_BYTES / StatusChanges.BYTES_BY_INDEX) {
            changes.put(LedgerLimits.MAX_MEMBERS - changes.size(), Heard.DEAD);
        }
        Window window = new Window(MOST, MOST, MOST);
        Update update = new Update(
                MOST, Notice.NONE, -1, MOST, window, new StatusChanges(window, Map.of(), changes), List.of());
        assertThat(Update.decode(send(Kind.UPDATE, update.encode())).statuses().byIndex())
                .isEqualTo(changes);
    }

    @Test
    void alteredDatagramDoesNotDecrypt() throws MalformedException {
        byte[] wire = Datagram.seal(crypto, session.key(), Kind.REPORT, NODE, 1, 2, new byte[20])
                .encode();
        for (int i = 1; i < wire.length; i++) {
            byte[] altered = wire.clone();
            altered[i] ^= 1;
            assertThat(Datagram.decode(altered).open(crypto, session.key()))
                    .as("byte %d", i)
                    .isNull();
        }
    }

    @Test
    void garbageCausesOnlyMalformedExceptions() {
        byte[] whole = new Report(1, 2, 3, 4, 5, false, List.of(new byte[] {1, 2, 3})).encode();
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes = Arrays.copyOf(whole, random.nextInt(whole.length + 3));
            for (int j = random.nextInt(4); j >= 0 && bytes.length > 0; j--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            check(bytes);
        }
        assertThatThrownBy(() -> Datagram.decode(new byte[Datagram.MAX_BYTES + 1]))
                .isInstanceOf(MalformedException.class);
    }

    private static void check(byte[] bytes) {
        try {
            assertThat(Report.decode(bytes).encode()).isEqualTo(bytes);
        } catch (MalformedException e) {
            assertThat(e.getMessage()).isNotBlank();
        }
        try {
            assertThat(Update.decode(bytes).encode()).isEqualTo(bytes);
        } catch (MalformedException e) {
            assertThat(e.getMessage()).isNotBlank();
        }
    }
}
