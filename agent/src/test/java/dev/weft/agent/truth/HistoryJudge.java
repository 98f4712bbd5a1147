package dev.weft.agent.truth;

import dev.weft.agent.story.WorldStage;
import dev.weft.controlplane.feed.FeedStore;
import dev.weft.controlplane.feed.SqliteFeedStore;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Checkpoints;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.nodeplane.replication.OwnFeed;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The ledger keeps released entries for a week, which no story lasts. So whatever the clocks say, the keepers go on
 * listing the entries of one author that they had at first. {@link ActivityJudge} holds the same for the journal.
 */
public final class HistoryJudge implements Judge {
    private final Story story;
    private final int author;
    private final Map<Integer, List<String>> first = new HashMap<>();
    private final NetworkId network;
    private boolean isReleased;

    public HistoryJudge(Story story, int author, List<Integer> keepers) {
        this.story = story;
        this.author = author;
        network = NetworkId.parse(
                story.get(author, "/v1/status").at("/network/id").asString());
        keepers.forEach(keeper -> first.put(keeper, listedBy(keeper)));
    }

    private List<String> listedBy(int keeper) {
        return story.get(keeper, "/v1/ledger?limit=200&author=" + story.site.id(author))
                .required("entries")
                .findValuesAsString("entry");
    }

    /**
     * Gives the author's feed a checkpoint, once, while its agent is down. The agent would take 500 entries to come to
     * one.
     */
    public void release() {
        if (isReleased) {
            return;
        }
        isReleased = true;
        Path state = WorldStage.node(story.site.machine(author)).paths().stateFolder();
        Crypto crypto = new BouncyCastleCrypto();
        IdentityKeys keys = IdentityKeys.load(state);
        Ledger ledger = new Ledger(network, crypto, NodeId.of(crypto.signingPublicKey(keys.signing())));
        try (FeedStore store =
                SqliteFeedStore.open(state.resolve("ledger.db"), network, LedgerLimits.MAX_ENTRY_BYTES)) {
            ledger.load(store.load());
            long now = story.site.millis();
            store.append(
                    List.of(new OwnFeed(crypto, keys, ledger).write(Checkpoints.next(ledger, ledger.self(), now), now)),
                    true);
        }
    }

    @Override
    public void look(int node) {
        if (first.containsKey(node)) {
            List<String> listed = listedBy(node);
            story.falsehoods.require(
                    listed.containsAll(first.get(node)), "no clock costs a stored entry", first.get(node), listed);
        }
    }
}
