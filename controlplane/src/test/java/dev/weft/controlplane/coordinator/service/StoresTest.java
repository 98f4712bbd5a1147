package dev.weft.controlplane.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.coordinator.service.core.Effects.Saved;
import dev.weft.controlplane.coordinator.service.core.Effects.Step;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedStore;
import dev.weft.controlplane.feed.Pruning;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Author;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoresTest {
    private static final Step NOTHING = new Step(List.of(), List.of(), Map.of(), List.of(), List.of());

    @TempDir
    Path folder;

    /** A disk that is full when the test says so. */
    private static final class SmallDisk implements FeedStore {
        final List<Entry> written = new ArrayList<>();
        boolean isFull;

        @Override
        public List<Entry> load() {
            return written;
        }

        @Override
        public void write(List<Entry> entries, List<Pruning> prunings, boolean sync) {
            if (isFull) {
                throw new StoreException("the disk is full");
            }
            written.addAll(entries);
        }

        @Override
        public String maintain() {
            return "";
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }

    @Test
    void writeThatFailedOnAFullDiskIsRetried() {
        NodeId node = new NodeId(1, 2);
        Entry entry = new Author(new BouncyCastleCrypto(), new Random(1)).found("home", Ipv4Range.DEFAULT);
        SmallDisk disk = new SmallDisk();
        Path file = folder.resolve("registrations.db");
        try (Stores stores = new Stores(disk, RegistrationStore.open(file))) {
            disk.isFull = true;
            Step step = new Step(List.of(entry), List.of(), Map.of(node, new Saved(3, 4)), List.of(), List.of());
            assertThat(stores.write(step, 10_000)).isEqualTo("the disk is full");
            assertThat(stores.write(NOTHING, 10_100)).isEqualTo("the disk is full");

            disk.isFull = false;
            assertThat(stores.write(NOTHING, 10_200))
                    .as("not tried again at once")
                    .isNotEmpty();
            assertThat(stores.write(NOTHING, 13_000)).isEmpty();
            assertThat(disk.written).containsExactly(entry);
        }
        try (RegistrationStore again = RegistrationStore.open(file)) {
            assertThat(again.load()).containsExactly(Map.entry(node, new Saved(3, 4)));
            again.write(Map.of(node, Saved.NOTHING));
            assertThat(again.load()).isEmpty();
        }
    }

    @Test
    void foreignFileIsRefusedAndLeftAlone() throws IOException {
        Path file = Files.writeString(
                folder.resolve("registrations.db"), "these are notes, and no database at all".repeat(99));
        assertThatThrownBy(() -> RegistrationStore.open(file))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(file.toString())
                .hasMessageContaining("register again by themselves");
        assertThat(file).content().startsWith("these are notes");
    }
}
