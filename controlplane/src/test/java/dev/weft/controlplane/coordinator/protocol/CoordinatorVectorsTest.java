package dev.weft.controlplane.coordinator.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.VectorFile;
import dev.weft.controlplane.coordinator.protocol.Datagram.Kind;
import dev.weft.controlplane.coordinator.protocol.StatusChanges.Heard;
import dev.weft.controlplane.coordinator.protocol.Update.Notice;
import dev.weft.controlplane.coordinator.protocol.Update.Window;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * What machines and their coordinator send each other: {@code docs/6-understand/vectors/coordinator.json} is what this
 * version writes from fixed keys, and reads.
 */
class CoordinatorVectorsTest {
    private static final VectorFile<Vectors> FILE = new VectorFile<>("coordinator.json", Vectors.class);
    private static final HexFormat HEX = HexFormat.of();
    private static final Crypto CRYPTO = new BouncyCastleCrypto();
    private static final NodeId NODE = new NodeId(0x0123456789abcdefL, 0x1122334455667788L);
    private static final NodeId OTHER = new NodeId(0xfedcba9876543210L, 0x8877665544332211L);
    private static final long SESSION = 300;
    private static final long RUN = 0x0102030405060708L;
    private static final long DIGEST = -1;
    private static final String ABOUT =
            "Datagrams between a machine and its coordinator, written by a test. The report is"
                    + " sealed with sessionKey, updates with runKey. The first update names machines by their ids, the second by places.";

    /** The file. */
    private record Vectors(
            String about,
            String node,
            long session,
            String run,
            String sessionKey,
            String runKey,
            List<Vector> datagrams) {}

    /** One datagram, and what is in it. */
    private record Vector(String name, String plaintext, String wire) {}

    private static Session session() {
        byte[] secret = new byte[32];
        Arrays.fill(secret, (byte) 3);
        return Session.derive(CRYPTO, secret, NODE, SESSION);
    }

    private static Vectors vectors() {
        Session session = session();
        byte[] runKey = session.keyOfRun(CRYPTO, RUN);
        Window log = new Window(2, 3, 3);
        Window statuses = new Window(4, 5, 9);
        List<byte[]> entry = List.of(new byte[] {1, 2, 3, 4});
        Report report = new Report(RUN, 6, DIGEST, 2, 4, false, entry);
        Update byId = new Update(
                7,
                Notice.NONE,
                DIGEST,
                8,
                log,
                new StatusChanges(statuses, Map.of(OTHER, Heard.SUSPECT), Map.of()),
                entry);
        Update byPlace = new Update(
                0,
                Notice.CANNOT_STORE,
                DIGEST,
                8,
                log,
                new StatusChanges(statuses, Map.of(), Map.of(1, Heard.DEAD)),
                List.of());
        return new Vectors(
                ABOUT,
                HEX.formatHex(NODE.toBytes()),
                SESSION,
                HEX.toHexDigits(RUN),
                HEX.formatHex(session.key()),
                HEX.formatHex(runKey),
                List.of(
                        sealed("report", session.key(), Kind.REPORT, SESSION, 7, report.encode()),
                        sealed("update", runKey, Kind.UPDATE, RUN, 1, byId.encode()),
                        sealed("update", runKey, Kind.UPDATE, RUN, 2, byPlace.encode()),
                        new Vector(
                                "stranger",
                                "",
                                HEX.formatHex(new Datagram(Kind.STRANGER, NODE, SESSION, 7, new byte[0]).encode()))));
    }

    private static Vector sealed(String name, byte[] key, Kind kind, long context, long counter, byte[] plaintext) {
        byte[] wire = Datagram.seal(CRYPTO, key, kind, NODE, context, counter, plaintext)
                .encode();
        return new Vector(name, HEX.formatHex(plaintext), HEX.formatHex(wire));
    }

    @Test
    void datagramsMatchTheStoredVectors() throws IOException {
        Vectors written = vectors();
        assertThat(FILE.keptBeside(written)).isEqualTo(written);
    }

    @Test
    void storedVectorsAreDecryptedAndDecoded() throws IOException, MalformedException {
        Vectors kept = FILE.read();
        assertThat(kept.datagrams()).hasSize(4);
        for (Vector vector : kept.datagrams()) {
            Datagram datagram = Datagram.decode(HEX.parseHex(vector.wire()));
            assertThat(datagram.node()).isEqualTo(NODE);
            if (datagram.kind() != Kind.STRANGER) {
                boolean isReport = datagram.kind() == Kind.REPORT;
                byte[] plaintext = HEX.parseHex(vector.plaintext());
                assertThat(datagram.open(CRYPTO, HEX.parseHex(isReport ? kept.sessionKey() : kept.runKey())))
                        .isEqualTo(plaintext);
                byte[] again = isReport
                        ? Report.decode(plaintext).encode()
                        : Update.decode(plaintext).encode();
                assertThat(again).isEqualTo(plaintext);
            }
        }
    }
}
