package dev.weft.controlplane.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.MeshAddresses;
import dev.weft.controlplane.identity.MeshAddresses.Claim;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import java.net.Inet4Address;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Somebody looks for a key whose first address is another member's, and says that it was admitted in 1970. */
class SeniorityTest extends LedgerStory {
    /** So few addresses that such a key is found at once. */
    private final Ipv4Range small = Ipv4Range.parse("10.86.0.0/24");

    private final Author root = new Author(CRYPTO, random);
    private final Entry founding = root.found("small", small);
    private final NetworkId smallNetwork = NetworkId.of(founding.wire());
    private final Ledger members = new Ledger(smallNetwork, CRYPTO, root.id);
    private final List<Entry> all = new ArrayList<>();

    private void add(Entry... entries) {
        for (Entry entry : entries) {
            assertThat(members.offer(entry)).isEqualTo(Verdict.ACCEPTED);
            all.add(entry);
        }
    }

    private Invite issue(Author inviter, PrivateKey32 key, boolean admin) {
        Invite made = inviter.invite(smallNetwork, key, admin, LATER, 3);
        add(inviter.write(new InviteIssued(made)));
        return made;
    }

    private Inet4Address addressOf(Author author) {
        return Objects.requireNonNull(
                members.view().member(author.id).orElseThrow().meshIp4());
    }

    private Author rivalOf(Author victim) {
        Inet4Address wanted = addressOf(victim);
        Author rival;
        do {
            rival = new Author(CRYPTO, random);
        } while (!MeshAddresses.assign(small, List.of(new Claim(rival.id, 0))).containsValue(wanted));
        return rival.at(1);
    }

    private void assertReplaysInAnyOrder() {
        View view = members.view();
        for (int i = 0; i < 20; i++) {
            Collections.shuffle(all, random);
            assertThat(Replay.view(smallNetwork, CRYPTO, root.id, all)).isEqualTo(view);
        }
    }

    @Test
    void memberKeepsItsAddressAgainstALaterInvite() {
        add(founding);
        PrivateKey32 key = PrivateKey32.random(random);
        add(anna.at(Author.START_MILLIS + 10).join(issue(root, key, true), key));
        Inet4Address before = addressOf(anna);
        Author rival = rivalOf(anna);
        PrivateKey32 later = PrivateKey32.random(random);
        add(rival.join(issue(root.at(Author.START_MILLIS + 20), later, false), later));
        assertThat(addressOf(anna)).isEqualTo(before);
        assertReplaysInAnyOrder();
    }

    @Test
    void unpublishedInviteGivesNoSeniorityOverTheInviter() {
        add(founding);
        PrivateKey32 key = PrivateKey32.random(random);
        Invite first = issue(root, key, true);
        add(anna.at(Author.START_MILLIS + 10).join(first, key));
        add(boris.at(Author.START_MILLIS + 20).join(first, key));
        Inet4Address before = addressOf(anna);
        Author rival = rivalOf(anna);
        PrivateKey32 secret = PrivateKey32.random(random);
        add(rival.join(boris.invite(smallNetwork, secret, false, LATER, 1), secret));
        assertThat(addressOf(anna)).isEqualTo(before);
        assertReplaysInAnyOrder();
    }

    @Test
    void releasedInviteGivesNoSeniorityEvenWhereItIsHeld() {
        add(founding);
        PrivateKey32 key = PrivateKey32.random(random);
        Invite issued = issue(root, key, true);
        add(anna.at(1).join(issued, key));
        long withInvite = members.claimOf(members.record(anna.id).orElseThrow()).admittedAt();
        assertThat(withInvite).isEqualTo(root.head().time());
        add(root.write(new Event.OldCheckpoint(List.of())));
        assertThat(members.claimOf(members.record(anna.id).orElseThrow()).admittedAt())
                .isEqualTo(founding.time());
        assertReplaysInAnyOrder();
    }
}
