package dev.weft.simulator.intruder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.nodeplane.replication.Pull;
import dev.weft.controlplane.nodeplane.step.DropReason;
import dev.weft.controlplane.nodeplane.wire.Introduction;
import dev.weft.controlplane.nodeplane.wire.Message.Gossip;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Nodes without a valid invite are refused. */
class BadIntroductionsTest extends BadInput {
    @Test
    void malformedIntroductionsAreDropped() {
        byte[] good = anna.introduce(self, controlKey);
        for (int length = 2; length < good.length; length++) {
            boolean tooShort = length < SealedDatagrams.INTRODUCTION_HEADER_BYTES + Crypto.TAG_BYTES;
            assertDropped(tooShort ? DropReason.TOO_SHORT : DropReason.NOT_OPENED, Arrays.copyOf(good, length));
            millis += 10;
        }
        for (int position = 2; position < good.length; position += 3) {
            assertDropped(DropReason.NOT_OPENED, altered(good, position, good[position] ^ 1));
            millis += 10;
        }
        byte[] ofSmallOrder = good.clone();
        Arrays.fill(ofSmallOrder, 18, 50, (byte) 0);
        assertDropped(DropReason.NOT_OPENED, ofSmallOrder);
        Puppet stranger = new Puppet(crypto, network, random, 9);
        assertDropped(DropReason.NOT_OPENED, anna.introduce(stranger.author.id, stranger.author.controlKey()));
        assertDropped(DropReason.MALFORMED, anna.introduce(self, controlKey, new byte[] {1, 2, 3}));
        assertDropped(
                DropReason.MALFORMED, anna.introduce(self, controlKey, new Introduction(new byte[] {1}, 1).encode()));
        byte[] announcement = anna.author.feed.get(1).wire();
        assertDropped(
                DropReason.MALFORMED, anna.introduce(self, controlKey, new Introduction(announcement, 2).encode()));
        byte[] annas = new Introduction(anna.author.feed.get(0).wire(), 1).encode();
        assertDropped(DropReason.MALFORMED, stranger.introduce(self, controlKey, annas));
        byte[] own = new Introduction(genesis.wire(), 1).encode();
        assertDropped(DropReason.MALFORMED, anna.introduce(self, controlKey, own));
        assertTaken(good);
    }

    @Test
    void nodeWithoutAValidInviteIsRefused() throws MalformedException {
        InviteToken token = invite(1);
        long expiry = token.invite().expiresAtMillis();
        Puppet carol = new Puppet(crypto, network, random, 9);

        carol.author.join(token.invite(), PrivateKey32.random(random));
        assertDropped(DropReason.INTRODUCTION_REFUSED, carol.introduce(self, controlKey));

        Invite widened = new Invite(
                network,
                token.invite().inviter(),
                token.invite().inviteKey(),
                true,
                expiry,
                1,
                token.invite().signature());
        assertRefused(carol, widened, token.key());

        PrivateKey32 foreignKey = PrivateKey32.random(random);
        Puppet foreignFounder = new Puppet(crypto, new NetworkId(1, 2), random, 10);
        assertRefused(
                carol, foreignFounder.author.invite(new NetworkId(1, 2), foreignKey, false, expiry, 1), foreignKey);
        assertRefused(carol, anna.author.invite(network, foreignKey, false, expiry, 1), foreignKey);

        millis += Duration.ofHours(1).toMillis() + 1;
        carol.author.at(Author.START_MILLIS);
        assertRefused(carol, token.invite(), token.key());

        InviteToken fresh = invite(1);
        carol.author.feed.clear();
        carol.author.join(fresh.invite(), fresh.key());
        assertTaken(carol.introduce(self, controlKey));
        assertThat(core.ledgerView().member(carol.author.id)).isPresent();
        assertRefused(new Puppet(crypto, network, random, 11), fresh.invite(), fresh.key());
    }

    @Test
    void vouchingDoesNotAdmitANodeWithoutAValidInvite() throws MalformedException {
        Puppet carol = new Puppet(crypto, network, random, 9);
        Puppet david = new Puppet(crypto, network, random, 10);
        InviteToken token = invite(1);
        // Carol has no key of an invite, and invites David.
        carol.author.join(token.invite(), PrivateKey32.random(random));
        PrivateKey32 inviteKey = PrivateKey32.random(random);
        david.author.join(
                carol.author.invite(network, inviteKey, false, token.invite().expiresAtMillis(), 1), inviteKey);
        byte[] admission = david.author.feed.get(0).wire();
        byte[] vouching =
                new Introduction(admission, 1, carol.author.feed.get(0).wire()).encode();
        core.receive(david.introduce(self, controlKey, vouching), david.address, now());
        assertThat(core.ledger().record(carol.author.id)).isEmpty();
        assertThat(core.ledger().record(david.author.id)).isEmpty();
        assertThat(core.counters()).containsEntry("entries.bad-proof", 1L);

        for (byte[] noFirstEntry : new byte[][] {{1}, anna.author.feed.get(1).wire(), genesis.wire()}) {
            assertDropped(
                    DropReason.MALFORMED,
                    david.introduce(self, controlKey, new Introduction(admission, 1, noFirstEntry).encode()));
        }

        carol.author.feed.clear();
        carol.author.join(token.invite(), token.key());
        byte[] right = new Introduction(admission, 1, carol.author.feed.get(0).wire()).encode();
        core.receive(david.introduce(self, controlKey, right), david.address, now());
        assertThat(core.ledger().record(carol.author.id)).isPresent();
        assertThat(core.counters()).containsEntry("entries.inviter-not-admin", 1L);
    }

    private void assertRefused(Puppet joining, Invite invite, PrivateKey32 key) {
        joining.author.feed.clear();
        joining.author.join(invite, key);
        assertDropped(DropReason.INTRODUCTION_REFUSED, joining.introduce(self, controlKey));
    }

    /** The source address is unverified: anyone who recorded the request can direct the response at any address. */
    @Test
    void replayedIntroductionCausesLittleAmplification() {
        for (int i = 0; i < 10; i++) {
            assertTaken(seal(new Gossip(0), anna.author.announce("anna " + i)));
        }
        byte[] admission = anna.author.feed.get(0).wire();
        byte[] recorded = anna.introduce(self, controlKey, new Introduction(admission, 1).encode());
        int times = 50;
        long answered = 0;
        for (int i = 0; i < times; i++) {
            core.receive(recorded, anna.address, now());
            answered += core.takeStep().sends().stream()
                    .mapToLong(send -> send.datagram().length)
                    .sum();
        }
        assertThat(answered).isPositive().isLessThan(2L * times * recorded.length);
    }

    /** No peer can supply a made-up inviter, so a node that waited for one would never sync. */
    @Test
    void strangersWithMadeUpInvitersDoNotBlockSync() {
        for (int i = 0; i < 2 * Pull.MAX_HELPERS_IN_NEED; i++) {
            Puppet inviter = new Puppet(crypto, network, random, 20 + i);
            Puppet stranger = new Puppet(crypto, network, random, 60 + i);
            PrivateKey32 key = PrivateKey32.random(random);
            stranger.author.join(
                    inviter.author.invite(
                            network,
                            key,
                            false,
                            Author.START_MILLIS + Duration.ofHours(1).toMillis(),
                            1),
                    key);
            assertTaken(stranger.introduce(self, controlKey));
        }
        assertThat(core.counters()).containsKey("entries.unknown-inviter").doesNotContainKey("sync.postponed");
        millis += 10_000;
        core.receive(seal(new Ping(1, 2)), anna.address, now());
        assertThat(core.counters()).containsEntry("sync.started", 1L);
    }

    @Test
    void repeatedRefusalIsLoggedOnceAMinute() throws MalformedException {
        Puppet carol = new Puppet(crypto, network, random, 9);
        carol.author.join(invite(1).invite(), PrivateKey32.random(random));
        int lines = 0;
        int times = 90;
        for (int second = 0; second < times; second++) {
            core.receive(carol.introduce(self, controlKey), carol.address, now());
            lines += (int) core.takeStep().logs().stream()
                    .filter(line -> line.name().equals("introduction.refused"))
                    .count();
            millis += 1_000;
        }
        assertThat(lines).isEqualTo(2);
        assertThat(core.counters()).containsEntry(DropReason.INTRODUCTION_REFUSED.counter(), (long) times);
    }
}
