package dev.weft.simulator.intruder;

import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.nodeplane.step.DropReason;
import dev.weft.controlplane.nodeplane.wire.MaskedDatagrams;
import dev.weft.controlplane.nodeplane.wire.Message.Gossip;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import dev.weft.controlplane.nodeplane.wire.ReplayWindow;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Datagrams that are malformed, meant for another node, or not from their claimed sender. */
class BadDatagramsTest extends BadInput {
    @Test
    void malformedDatagramsAreDropped() {
        assertDropped(DropReason.TOO_SHORT, new byte[0]);
        assertDropped(DropReason.TOO_SHORT, new byte[] {1});
        assertDropped(DropReason.TOO_LONG, new byte[SealedDatagrams.MAX_DATAGRAM_BYTES + 1]);
        assertDropped(DropReason.TOO_LONG, new byte[65_507]);
        byte[] good = seal(new Gossip(0));
        assertDropped(DropReason.WRONG_VERSION, altered(good, 0, 0));
        assertDropped(DropReason.NOT_OPENED, altered(good, 0, 2)); // a short ping would start like this
        assertDropped(DropReason.WRONG_VERSION, altered(good, 0, 4));
        assertDropped(DropReason.UNKNOWN_TYPE, altered(good, 1, 0));
        assertDropped(DropReason.UNKNOWN_TYPE, altered(good, 1, 3));
        assertTaken(good);
    }

    @Test
    void sealedDatagramTruncatedAnywhereIsDropped() {
        byte[] good = seal(new Ping(1, 2));
        for (int length = 0; length < good.length; length++) {
            boolean tooShort = length < SealedDatagrams.SEALED_HEADER_BYTES + Crypto.TAG_BYTES;
            assertDropped(tooShort ? DropReason.TOO_SHORT : DropReason.NOT_OPENED, Arrays.copyOf(good, length));
        }
        assertDropped(DropReason.NOT_OPENED, Arrays.copyOf(good, good.length + 1));
        assertTaken(good);
    }

    @Test
    void sealedDatagramAlteredAnywhereIsDropped() {
        byte[] good = seal(new Ping(1, 2));
        for (int position = 2; position < good.length; position++) {
            byte[] altered = altered(good, position, good[position] ^ 1);
            // Byte 18 to 21 are the session: any other one is tried with the key it would have.
            assertDropped(position < 18 ? DropReason.UNKNOWN_SENDER : DropReason.NOT_OPENED, altered);
        }
        assertTaken(good);
    }

    @Test
    void datagramMaskedForAnotherKeyDoesNotOpen() {
        PublicKey32 anotherKey =
                crypto.agreementPublicKey(IdentityKeys.random(random).control());
        byte[] good = seal(new Ping(1, 2));
        assertDropped(DropReason.NOT_OPENED, MaskedDatagrams.mask(crypto, anotherKey, good));
        assertTaken(MaskedDatagrams.mask(crypto, controlKey, good));
    }

    @Test
    void replayedDatagramIsDropped() {
        byte[] good = seal(new Ping(1, 2));
        assertTaken(good);
        assertDropped(DropReason.REPLAYED, good);
        byte[] late = seal(new Ping(1, 2));
        for (int i = 0; i < ReplayWindow.SIZE; i++) {
            assertTaken(seal(new Gossip(core.ledger().digest())));
        }
        assertDropped(DropReason.REPLAYED, late);
    }

    @Test
    void datagramFromAnEarlierSessionIsDropped() {
        byte[] held = seal(new Ping(1, 2));
        anna.restart(5);
        assertTaken(seal(new Ping(1, 2)));
        assertDropped(DropReason.STALE_SESSION, held);
        // A second run with the same number has another salt.
        anna.restart(5);
        assertDropped(DropReason.STALE_SESSION, seal(new Ping(1, 2)));
        anna.restart(4);
        assertDropped(DropReason.STALE_SESSION, seal(new Ping(1, 2)));
        anna.restart(6);
        assertTaken(seal(new Ping(1, 2)));
    }

    @Test
    void datagramWithAWrongSenderOrReceiverIsDropped() {
        Puppet stranger = new Puppet(crypto, network, random, 9);
        assertDropped(DropReason.UNKNOWN_SENDER, stranger.seal(self, controlKey, new Ping(1, 2)));
        assertDropped(
                DropReason.NOT_OPENED, anna.seal(stranger.author.id, stranger.author.controlKey(), new Ping(1, 2)));
        assertDropped(DropReason.NOT_OPENED, anna.seal(stranger.author.id, controlKey, new Ping(1, 2)));
        byte[] inAnnasName = stranger.seal(self, controlKey, new Ping(1, 2));
        System.arraycopy(anna.author.id.toBytes(), 0, inAnnasName, 2, NodeId.BYTES);
        inAnnasName[18] = 1;
        assertDropped(DropReason.NOT_OPENED, inAnnasName);
        byte[] reflected = seal(new Ping(1, 2));
        System.arraycopy(self.toBytes(), 0, reflected, 2, NodeId.BYTES);
        assertDropped(DropReason.UNKNOWN_SENDER, reflected);
        Puppet elsewhere = new Puppet(crypto, new NetworkId(1, 2), random, 9);
        elsewhere.author.feed.add(anna.author.feed.get(0));
        assertDropped(DropReason.NOT_OPENED, elsewhere.introduce(self, controlKey));
    }
}
