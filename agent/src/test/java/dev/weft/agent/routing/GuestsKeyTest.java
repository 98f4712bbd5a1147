package dev.weft.agent.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.testing.FakeControlPlane;
import dev.weft.agent.testing.SampleFacts;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.SealedKey;
import dev.weft.controlplane.routing.StrandedGuests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuestsKeyTest implements GuestsKey.Writer {
    private static final long NOW = 1_000;

    private final Crypto crypto = new BouncyCastleCrypto();
    private final Snapshot empty = new FakeControlPlane().snapshot();
    private final Map<Topic<?>, Map<String, Map<String, String>>> facts = new HashMap<>();
    private final PrivateKey32 random = PrivateKey32.random(Entropy.secure());
    private final PublicKey32 ofVersion03 = crypto.agreementPublicKey(random);
    private final Guest phone = guest(7);
    private final Path file;
    private final GuestsKey key;
    private int written;

    GuestsKeyTest(@TempDir Path folder) {
        IdentityKeys.write(folder.resolve(IdentityKeys.SIGNING_FILE), PrivateKey32.fromBytes(new byte[32]));
        file = folder.resolve(IdentityKeys.GUESTS_FILE);
        key = new GuestsKey(file);
    }

    @Override
    public <T> void state(Topic<T> topic, String name, T value) {
        // Checks the size.
        Event.Stated stated = new Event.Stated(
                topic.name(),
                topic.byOwners(),
                name,
                1,
                new TreeMap<>(topic.writer().apply(value)));
        facts.computeIfAbsent(topic, same -> new TreeMap<>()).put(name, stated.fields());
        written++;
    }

    private Snapshot snapshot() {
        Snapshot snapshot = empty;
        for (var topic : facts.entrySet()) {
            for (var fact : topic.getValue().entrySet()) {
                snapshot = SampleFacts.with(snapshot, topic.getKey(), empty.self(), fact.getKey(), fact.getValue());
            }
        }
        return snapshot;
    }

    private Guest guest(int number) {
        PublicKey32 own = crypto.agreementPublicKey(PrivateKey32.random(Entropy.secure()));
        return new Guest("guest" + number, own, number, empty.self(), null, List.of(), false);
    }

    private void add(Guest guest) {
        state(Guest.TOPIC, guest.name(), guest);
    }

    private void receive(PublicKey32 with, List<Guest> guests) {
        state(Gateway.TOPIC, Gateway.KEY, Gateway.receiving(with, 51_825, guests));
    }

    /** What the agent does, in its order. */
    private PublicKey32 run(List<Guest> guests) {
        PublicKey32 installed = key.install(snapshot());
        key.stateStranded(snapshot(), NOW, this);
        receive(installed, guests);
        key.seal(snapshot(), this);
        return installed;
    }

    private boolean isStranded(Guest guest) {
        return StrandedGuests.includes(guest, snapshot().view());
    }

    @Test
    void newGatewayDerivesTheSameKeyInEveryVersion() throws IOException {
        add(phone);
        PublicKey32 first = run(List.of(phone));
        Files.delete(file);

        assertThat(run(List.of(phone))).isEqualTo(first);
        assertThat(file).hasContent("185tXC7tOVuDoqYHHAl3+IkjsJKmyLxQBDvMLw3RI0M=");
        assertThat(facts).containsOnlyKeys(Guest.TOPIC, Gateway.TOPIC);
    }

    @Test
    void sealedKeyReplacesTheDerivedOneWhenItArrivesLate() throws IOException {
        IdentityKeys.write(file, random);
        add(phone);
        assertThat(run(List.of(phone))).isEqualTo(ofVersion03);
        Files.delete(file);
        receive(key.install(empty), List.of(phone));
        assertThat(IdentityKeys.read(file)).isNotEqualTo(random);

        assertThat(run(List.of(phone))).isEqualTo(ofVersion03);
        assertThat(IdentityKeys.read(file)).isEqualTo(random);
        assertThat(facts).doesNotContainKey(StrandedGuests.TOPIC);
    }

    @Test
    void sealedKeyOpensOnlyForItsIdentity() {
        PrivateKey32 identity = PrivateKey32.random(Entropy.secure());
        SealedKey sealed = SealedKey.of(random, identity, crypto);

        assertThat(sealed.open(identity, crypto)).contains(random);
        assertThat(sealed.open(random, crypto)).isEmpty();
    }

    @Test
    void damagedFileNamesARemedyThatWorks() throws IOException {
        IdentityKeys.write(file, random);
        run(List.of());
        SecretFiles.write(file, new byte[3]);

        assertThatThrownBy(() -> key.install(snapshot())).hasMessageContaining("Delete it");
        Files.delete(file);
        assertThat(run(List.of())).isEqualTo(ofVersion03);
    }

    @Test
    void lostKeyStrandsEveryGuestUntilItHasANewKey() {
        List<Guest> all =
                IntStream.rangeClosed(1, Guest.MAX_GUESTS).mapToObj(this::guest).toList();
        all.forEach(this::add);
        receive(ofVersion03, all);
        run(all);
        Guest renewed = guest(1);
        Guest retagged = new Guest("guest2", all.get(1).key(), 2, empty.self(), null, List.of("visitors"), false);
        add(renewed);
        add(retagged);
        written = 0;
        key.stateStranded(snapshot(), NOW, this);

        View view = snapshot().view();
        assertThat(written).isZero();
        assertThat(all).allMatch(guest -> StrandedGuests.includes(guest, view));
        assertThat(isStranded(retagged)).isTrue();
        assertThat(isStranded(renewed)).isFalse();
    }

    @Test
    void guestIsStrandedAlthoughItsFactArrivesAfterTheGatewaysOwn() {
        receive(ofVersion03, List.of(phone));
        run(List.of());
        add(phone);
        assertThat(isStranded(phone)).isTrue();

        run(List.of(phone));
        assertThat(isStranded(phone)).isTrue();
        assertThat(isStranded(guest(phone.number()))).isFalse();
    }

    @Test
    void expiredGuestIsStrandedButNotOneThatIsBeingAdded() {
        Guest expired = new Guest("old", guest(8).key(), 8, empty.self(), Instant.EPOCH, List.of(), false);
        add(expired);
        add(phone);
        receive(ofVersion03, List.of());
        run(List.of(phone));

        assertThat(isStranded(expired)).isTrue();
        assertThat(isStranded(phone)).isFalse();
    }

    @Test
    void keyThatIsFoundAgainServesItsOwnGuestsOnly() {
        Guest later = guest(8);
        add(phone);
        receive(ofVersion03, List.of(phone));
        run(List.of(phone));
        add(later);
        run(List.of(phone, later));

        IdentityKeys.write(file, random);
        run(List.of(phone, later));

        assertThat(isStranded(phone)).isFalse();
        assertThat(isStranded(later)).isTrue();
    }
}
