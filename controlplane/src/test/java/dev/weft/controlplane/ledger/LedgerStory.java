package dev.weft.controlplane.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import java.util.Arrays;
import java.util.Random;

/** A founder, two joining nodes, and the ledger that their entries are offered to. */
public abstract class LedgerStory {
    public static final Crypto CRYPTO = new BouncyCastleCrypto();
    public static final long LATER = Author.START_MILLIS + 3_600_000;

    public final Random random = new Random(31);
    public final Author founder = new Author(CRYPTO, random);
    public final Author anna = new Author(CRYPTO, random);
    public final Author boris = new Author(CRYPTO, random);
    public final Entry genesis = founder.found("net", Ipv4Range.DEFAULT);
    public final NetworkId network = NetworkId.of(genesis.wire());
    public final PrivateKey32 inviteKey = PrivateKey32.random(random);
    public final Invite invite = founder.invite(network, inviteKey, false, LATER, 10);
    public final Ledger ledger = new Ledger(network, CRYPTO, founder.id);

    /** Adds the founder and two members, each with an announcement. */
    public void foundWithTwoMembers() {
        take(genesis, founder.announce("founder"));
        take(anna.join(invite, inviteKey), anna.announce("anna"));
        take(boris.join(invite, inviteKey), boris.announce("boris"));
    }

    public Incarnation life(Author author) {
        return record(author).incarnation();
    }

    NodeRecord record(Author author) {
        return ledger.record(author.id).orElseThrow();
    }

    public Member member(Author author) {
        return member(author.id);
    }

    Member member(NodeId id) {
        return ledger.view().member(id).orElseThrow();
    }

    public MemberStatus status(Author author) {
        assertThat(member(author).status()).isEqualTo(record(author).status());
        return member(author).status();
    }

    public Entry take(Entry... entries) {
        Arrays.stream(entries)
                .forEach(
                        entry -> assertThat(ledger.offer(entry)).as("%s", entry).isEqualTo(Verdict.ACCEPTED));
        return entries[entries.length - 1];
    }
}
