package dev.weft.controlplane.nodeplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.ledger.Author;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SignatureChecksTest {
    private final Crypto crypto = new BouncyCastleCrypto();
    private final Random random = new Random(1);
    private final Author author = new Author(crypto, random);
    private final List<Runnable> tasks = new ArrayList<>();
    private final SignatureChecks checks = new SignatureChecks(crypto, tasks::add);

    /** With it, only an entry that was verified ahead is valid. */
    private final Crypto refusing = (Crypto) Proxy.newProxyInstance(
            Crypto.class.getClassLoader(), new Class<?>[] {Crypto.class}, (proxy, method, arguments) -> false);

    @Test
    void theOldestEntryIsVerifiedFirst() {
        List<Entry> entries = List.of(author.announce("a"), author.announce("b"));
        entries.forEach(checks);

        tasks.get(0).run();

        assertThat(entries).map(entry -> entry.hasValidSignature(refusing)).containsExactly(true, false);
    }

    @Test
    void whatTheCoreHasReachedIsNotVerifiedAgain() {
        Entry entry = author.announce("a");
        checks.accept(entry);
        assertThat(entry.hasValidSignature(crypto)).isTrue();

        tasks.get(0).run();

        assertThat(entry.hasValidSignature(refusing)).isFalse();
    }

    @Test
    void aForgedEntryStaysInvalid() {
        Entry forged = Entry.sign(
                crypto,
                new Author(crypto, random).keys.signing(),
                author.publicKey,
                1,
                Entry.noPrevious(),
                5,
                77,
                new byte[0]);
        checks.accept(forged);

        tasks.get(0).run();

        assertThat(forged.hasValidSignature(crypto)).isFalse();
    }

    @Test
    void whatExceedsTheLimitIsLeftToTheCore() {
        Entry entry = author.announce("a");
        for (int count = 0; count <= SignatureChecks.MAX_WAITING; count++) {
            checks.accept(entry);
        }

        assertThat(tasks).hasSize(SignatureChecks.MAX_WAITING);
    }
}
