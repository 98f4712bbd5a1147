package dev.weft.lab;

import static dev.weft.lab.NatLab.BEHIND_A;
import static dev.weft.lab.NatLab.BEHIND_B;
import static dev.weft.lab.NatLab.OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.SqliteFeedStore;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.nodeplane.Enrolment;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two members behind symmetric NATs, of which the second joined when the network's IPv4 range was used up. */
@Tag("lab")
@Timeout(300)
class RelayWithoutIpv4LabTest {
    private static final Ipv4Range RANGE = Ipv4Range.parse("10.86.0.0/24");
    private static final long BYTES = 1_000_000;

    @AutoClose
    private final NatLab nat = new NatLab("noipv4", NatLab.Kind.SYMMETRIC);

    @Test
    void theRelayCarriesTheirTunnelByIpv6AndCannotReadIt() throws IOException {
        nat.found("relay = true\n", RANGE);
        nat.joinAndPing(BEHIND_A, OPEN, "the member with IPv4");
        comeAndGo(RANGE.capacity() - 2);
        nat.join(BEHIND_B, "");
        nat.await(
                "status says what the relay lacks",
                () -> nat.weft(BEHIND_A, "status").contains("net.ipv6.conf.all.forwarding=1"));
        assertThat(nat.mesh.addresses(BEHIND_B)).singleElement().asString().startsWith("fd");

        nat.forwardIpv6(OPEN);

        nat.await("the pair is relayed", () -> nat.line(BEHIND_A, BEHIND_B).contains("relayed (node1)"));
        RelayWatch watch = new RelayWatch(nat);
        watch.start();
        nat.transfer(BEHIND_A, BEHIND_B, nat.address(BEHIND_B), BYTES);
        nat.transfer(BEHIND_B, BEHIND_A, nat.mesh.addresses(BEHIND_A).get(1), BYTES);
        assertThat(watch.counted(OPEN, "ciphertext")).isGreaterThan(2 * BYTES);
        assertThat(watch.counted(OPEN, "plaintext")).isZero();
    }

    /** Puts machines that have joined and left into the founder's store. They keep their addresses for some days. */
    private void comeAndGo(int machines) {
        InviteToken token = Enrolment.read(nat.lab.agents().invite(nat.lab.node(OPEN), machines));
        Crypto crypto = new BouncyCastleCrypto();
        Event left = new Event.Left();
        List<Entry> entries = new ArrayList<>();
        for (int machine = 0; machine < machines; machine++) {
            IdentityKeys keys = IdentityKeys.random(new SecureRandom());
            Entry first = Enrolment.FirstEntry.admission(crypto, keys, token, System.currentTimeMillis());
            entries.add(first);
            entries.add(Entry.sign(
                    crypto,
                    keys.signing(),
                    first.authorKey(),
                    2,
                    first.hash(),
                    first.time() + 1,
                    EventCodec.kind(left),
                    EventCodec.encode(left)));
        }
        nat.lab.end(List.of(OPEN), false);
        Path file = nat.folder.node("node" + OPEN).state().resolve("ledger.db");
        try (SqliteFeedStore store =
                SqliteFeedStore.open(file, token.invite().network(), LedgerLimits.MAX_ENTRY_BYTES)) {
            store.append(entries, true);
        }
        nat.lab.start(List.of(OPEN));
    }
}
