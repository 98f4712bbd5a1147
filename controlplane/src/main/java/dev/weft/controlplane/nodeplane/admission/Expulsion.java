package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.nodeplane.step.Outbox;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tracks whether this node has been expelled, and by which entry. */
public final class Expulsion {
    private final NodeId self;
    private final Ledger ledger;
    private @Nullable Entry reported;
    private List<Entry> appointments = List.of();

    public Expulsion(NodeId self, Ledger ledger) {
        this.self = self;
        this.ledger = ledger;
    }

    /**
     * Records a revocation sent by a member although its predecessors are missing here; its signature is proof enough.
     *
     * @param chain see {@link Ledger#isRevocationOf}
     */
    public void report(Entry entry, List<Entry> chain) {
        reported = entry;
        appointments = List.copyOf(chain);
    }

    /** Forgets that entry if a recovery has voided it. */
    public void recheck() {
        if (reported != null && !ledger.isRevocationOf(self, reported, appointments)) {
            reported = null;
        }
    }

    Optional<Entry> cause() {
        Optional<Entry> inLedger = ledger.overruledBy(self);
        return inLedger.isPresent() ? inLedger : Optional.ofNullable(reported);
    }

    public boolean isExpelled() {
        return cause().isPresent();
    }

    public void warn(Outbox outbox) {
        outbox.warn(
                "node.revoked",
                "node",
                self.shortText(),
                "by",
                cause().map(entry -> entry.ref().shortText()).orElse(""),
                "note",
                text());
    }

    /** Explains the expulsion to the user. */
    public String text() {
        NodeId forked = cause().map(Entry::author)
                .filter(author -> ledger.trust().fate(author).isClosed())
                .orElse(null);
        if (self.equals(forked) && ledger.feeds().isFullOfForks(self)) {
            return "this machine's state was restored or copied too often, so the members refuse what it has signed"
                    + " since. Restore it once more, and start the agent only once its link is up; or run"
                    + " 'weft replace' for it on an owner, and join with that token. If other members say that"
                    + " they are out too, 'weft status' there has the remedy";
        } else if (forked != null && ledger.feeds().isFullOfForks(forked)) {
            return "this node is no longer a member: it joined through " + forked.shortText()
                    + ", whose history has forked too often. If that is an owner, 'weft recover' with a --cut before its"
                    + " first fork brings the members back; otherwise join again with a new invite";
        }
        return cause().map(this::describe).orElse("");
    }

    private String describe(Entry cause) {
        String author = ledger.record(cause.author())
                .map(record -> record.name())
                .orElse(cause.author().equals(ledger.recoveryKeys().signer()) ? "the recovery key" : "another member");
        if (cause.kind() == EventCodec.FORGOTTEN) {
            return "this machine was absent for too long, or its invite was used up, and was removed by " + author
                    + ". It can join again with a new token";
        } else if (!ledger.inviteesUpTo(cause).isEmpty()) {
            return "this machine is not a member: its token, or that of whoever invited it, was used up by machines that joined earlier. It needs a new token";
        }
        return "this machine was revoked by " + author + ". It can join again with a new token"
                + (ledger.recoveryKeys().exists()
                        ? ". If no owner meant to do that, 'weft recover' takes the network back"
                        : "");
    }
}
