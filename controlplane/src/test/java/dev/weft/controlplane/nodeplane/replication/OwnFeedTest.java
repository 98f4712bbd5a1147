package dev.weft.controlplane.nodeplane.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.LedgerStory;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.trust.Limits;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnFeedTest extends LedgerStory {
    private static final int MOST_ENTRIES = 5;

    @Test
    void fullFeedSignsNothingAndNamesTheRemedy() {
        Ledger small = new Ledger(network, CRYPTO, founder.id, new Limits(9, 9, 9, 9, 9, 9, 9, MOST_ENTRIES));
        assertThat(small.offer(genesis)).isEqualTo(Verdict.ACCEPTED);
        OwnFeed feed = new OwnFeed(CRYPTO, founder.keys, small);
        Event announced = new Event.Announced("founder", founder.wireguardKey(), List.of(), List.of(), List.of());
        for (int held = 1; held < MOST_ENTRIES; held++) {
            feed.write(announced, LATER);
        }

        assertThatThrownBy(() -> feed.write(announced, LATER))
                .isInstanceOf(ControlPlaneException.class)
                .hasMessageContaining("weft replace");
        assertThat(small.feeds().heldCount(founder.id)).isEqualTo(MOST_ENTRIES);
    }
}
