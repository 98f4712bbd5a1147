package dev.weft.agent.dht;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.LineFile;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.PrivateKey32;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LookupTest {
    private static final int KEYS = 10;
    private static final Endpoint NODE = Endpoint.parse("198.18.0.1:6881");

    private final Random random = new Random(1);
    private final GoodNodes good = new GoodNodes();

    private DhtItem item() {
        return DhtItem.sign(VirtualDht.CRYPTO, PrivateKey32.random(random), 1, new byte[] {1});
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"40, 0, 150, 2500", "40, 5, 150, 3500", "40, 0, 1000, 10000"})
    void aNewcomerFindsWhatWasStored(int silentPercent, int lyingPercent, int roundTripMillis, int meanLimitMillis) {
        VirtualDht dht = new VirtualDht(silentPercent, lyingPercent, roundTripMillis);
        int found = 0;
        for (int i = 0; i < KEYS; i++) {
            DhtItem item = item();
            assertThat(dht.run(DhtRequest.put(item), good, i == 0 ? dht.bootstrap : List.of())
                            .stored())
                    .isPositive();
            found += dht.run(DhtRequest.get(item.key()), new GoodNodes(), dht.bootstrap)
                            .item()
                            .isPresent()
                    ? 1
                    : 0;
        }
        assertThat(found).isEqualTo(KEYS);
        assertThat(dht.nowMillis / (2 * KEYS)).isLessThan(meanLimitMillis);
        assertThat(good.all()).hasSizeLessThanOrEqualTo(GoodNodes.MAX_NODES);
    }

    @Test
    void aWalkAmongLiarsEnds() {
        VirtualDht dht = new VirtualDht(0, 100, 10);
        assertThat(dht.run(DhtRequest.get(item().key()), good, dht.bootstrap).item())
                .isEmpty();
        assertThat(dht.queries).isLessThanOrEqualTo(Lookup.MAX_QUERIES + dht.bootstrap.size());
        assertThat(dht.nowMillis).isLessThanOrEqualTo(Lookup.MAX_WALK_MILLIS);
    }

    @Test
    void savedNodesLeadIntoTheDhtWithoutBootstrapNodes(@TempDir Path folder) {
        VirtualDht dht = new VirtualDht(40, 0, 150);
        LineFile file = new LineFile(folder.resolve("dht-nodes"), "public");
        DhtItem item = item();
        dht.run(DhtRequest.put(item));
        // The folder of an earlier version has no such file.
        good.load(file);
        dht.run(DhtRequest.get(item().key()), good, dht.bootstrap);
        good.save(file);

        GoodNodes restarted = new GoodNodes();
        restarted.load(new LineFile(folder.resolve("dht-nodes"), "private"));
        assertThat(restarted.all()).isEmpty();
        restarted.load(file);
        assertThat(restarted.all()).isEqualTo(good.all());
        assertThat(dht.run(DhtRequest.get(item.key()), restarted, List.of()).item())
                .isPresent();
    }

    @Test
    void aDamagedFileOfNodesIsIgnored(@TempDir Path folder) {
        LineFile file = new LineFile(folder.resolve("dht-nodes"), "public");
        String id = "0a".repeat(20);
        for (String line : List.of("", id, "0a " + NODE, "zz".repeat(20) + " " + NODE, id + " 198.18.0.1:0")) {
            file.write(List.of(id + " " + NODE, line));
            good.load(file);
            assertThat(good.all()).as(line).isEmpty();
        }
    }

    @Test
    void anOutageDoesNotEmptyTheCache() {
        good.add(new DhtNode(DhtId.random(random), NODE), null);
        assertThat(new VirtualDht(100, 0, 10).run(DhtRequest.put(item()), good, List.of()))
                .isEqualTo(new DhtResult(Optional.empty(), 0, 0));
        assertThat(good.all()).hasSize(1);
    }

    @Test
    void aReplyNeedsTheRightSenderAndTransactionAndItsItemTheRightKey() {
        DhtId id = DhtId.random(random);
        good.add(new DhtNode(id, NODE), null);
        Lookup.Context context =
                new Lookup.Context(VirtualDht.CRYPTO, () -> 0, good, node -> true, (node, query) -> {});
        Lookup lookup = new Lookup(context, DhtRequest.get(item().key()), List.of(), 0);
        lookup.advance(0);
        lookup.receive(NODE, new Krpc.Reply(1, id, null, List.of(), "token", null), 1);
        lookup.receive(new Endpoint(NODE.address(), 6882), new Krpc.Reply(0, id, null, List.of(), "token", null), 1);
        assertThat(lookup.result().answered()).isZero();

        lookup.receive(NODE, new Krpc.Reply(0, id, null, List.of(), "token", item()), 1);
        assertThat(lookup.result()).isEqualTo(new DhtResult(Optional.empty(), 1, 0));
        assertThat(good.all()).isEmpty();
    }
}
