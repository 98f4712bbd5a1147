package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.nodeplane.delivery.PeerDirectory;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.DropReason;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.nodeplane.wire.Calls;
import dev.weft.controlplane.time.TokenBucket;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * Sends {@link Calls}, and answers those of members and of the token's contacts with one introduction. A call thus only
 * opens the way back through the caller's NAT: who is let in is decided as for any introduction.
 */
public final class Calling {
    /** How far a call's time may be from this machine's. */
    public static final long MAX_AGE_MILLIS = 600_000;

    /** Each costs the check of a signature. */
    public static final int MAX_CHECKS_PER_SECOND = 100;

    public static final int MAX_REMEMBERED = 1_024;

    private final CoreClock clock;
    private final Calls calls;
    private final PrivateKey32 signingKey;
    private final PublicKey32 ownKey;
    private final PeerDirectory directory;
    private final Credentials credentials;
    private final Outbox outbox;
    private final TokenBucket checks = new TokenBucket(MAX_CHECKS_PER_SECOND, MAX_CHECKS_PER_SECOND);
    private final LruMap<Calls.Call, Boolean> answered = new LruMap<>(MAX_REMEMBERED);
    private long sent;

    public Calling(
            CoreClock clock,
            Crypto crypto,
            PrivateKey32 signingKey,
            PeerDirectory directory,
            Credentials credentials,
            Outbox outbox) {
        this.clock = clock;
        this.calls = new Calls(crypto, directory.ledger().network());
        this.signingKey = signingKey;
        this.ownKey = crypto.signingPublicKey(signingKey);
        this.directory = directory;
        this.credentials = credentials;
        this.outbox = outbox;
    }

    /** Each endpoint gets a call of its own, so that the holder of one cannot use up that for another. */
    public void call(Endpoint endpoint) {
        InetSocketAddress to = endpoint.toSocketAddress();
        credentials.called(to);
        outbox.send("call", to, calls.write(new Calls.Call(ownKey, clock.wallMillis(), sent++), signingKey), null);
    }

    public void receive(byte[] datagram, InetSocketAddress from) {
        Optional<Calls.Call> call = calls.read(datagram, this::isWanted);
        if (call.isEmpty()) {
            outbox.count(DropReason.CALL_IGNORED.counter());
            return;
        }
        outbox.count("received.call");
        answered.put(call.get(), true);
        credentials.answerCall(call.get().caller(), from);
    }

    private boolean isWanted(Calls.Call call) {
        return !call.callerKey().equals(ownKey)
                && directory.controlKeyOf(call.caller()).isPresent()
                && directory.ledger().overruledBy(call.caller()).isEmpty()
                && call.wallMillis() >= clock.wallMillis() - MAX_AGE_MILLIS
                && call.wallMillis() <= clock.wallMillis() + MAX_AGE_MILLIS
                && !answered.containsKey(call)
                && checks.take(clock.millis());
    }
}
