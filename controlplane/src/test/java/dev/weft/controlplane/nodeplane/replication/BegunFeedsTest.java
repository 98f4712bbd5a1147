package dev.weft.controlplane.nodeplane.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.ledger.LedgerStory;
import dev.weft.controlplane.nodeplane.wire.Message.Head;
import dev.weft.controlplane.nodeplane.wire.Message.Range;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class BegunFeedsTest extends LedgerStory {
    /** Otherwise the admissions that wait for a promotion fill every response, and the promotion never comes. */
    @Test
    void begunFeedsAreFinishedBeforeNewOnesAreAskedFor() {
        take(genesis);
        Pull pull = new Pull(ledger.feeds());
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        pull.offered(boris.id, address, new Head(anna.id, 5, 1), false, 0);
        pull.offered(boris.id, address, new Head(founder.id, 2, 1), false, 0);
        assertThat(pull.due(0).get(0).want().ranges()).extracting(Range::author).containsExactly(founder.id);
        take(founder.announce("founder"));
        assertThat(pull.due(1_000).get(0).want().ranges())
                .extracting(Range::author)
                .containsExactly(anna.id);
    }
}
