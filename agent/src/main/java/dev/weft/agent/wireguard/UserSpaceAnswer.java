package dev.weft.agent.wireguard;

import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Parses the interface state reported by a userspace WireGuard: {@code name=value} lines, first for the interface, then
 * for each peer, starting with its key. The result matches what {@link WireGuardDump} produces from {@code wg}: a peer
 * with a malformed line is skipped and reported, and the rest is used. Pre-shared keys are not passed on.
 *
 * <p>The state is polled every other second, and even with hundreds of peers little changes in between, so a peer whose
 * lines are unchanged is not parsed again.
 */
public final class UserSpaceAnswer {
    /** "public_key=" and the key. */
    private static final int FIRST_LINE_CHARACTERS = 75;

    private final Crypto crypto = new BouncyCastleCrypto();
    /**
     * WireGuard reports only the private key. Deriving the public key is slow, so the pair is cached for the next
     * response.
     */
    private @Nullable KeyPair known;

    /** The peers of the last response, keyed by their first line. */
    private Map<String, ParsedPeer> before = Map.of();

    private SortedMap<PublicKey32, PeerState> peers = new TreeMap<>();

    /** A peer, and the lines that it was read from. */
    private record ParsedPeer(String lines, PeerState peer) {}

    private record KeyPair(PrivateKey32 privateKey, PublicKey32 publicKey) {}

    /** May be called by several threads. */
    public synchronized WireGuardState parse(String answer) {
        List<String> malformed = new ArrayList<>();
        UserSpacePart own = new UserSpacePart();
        int end = own.read(answer, 0);
        if (own.isMalformed()) {
            malformed.add("the interface with " + own.lines() + " fields");
        }

        Map<String, ParsedPeer> now = new HashMap<>(2 * before.size());
        boolean isSame = true;
        for (int number = 1; end < answer.length(); number++) {
            int start = end;
            String first = answer.substring(start, Math.min(start + FIRST_LINE_CHARACTERS, answer.length()));
            ParsedPeer parsed = before.get(first);
            if (parsed != null
                    && answer.startsWith(parsed.lines, start)
                    && UserSpacePart.beginsPeer(answer, start + parsed.lines.length())) {
                end = start + parsed.lines.length();
            } else {
                isSame = false;
                UserSpacePart part = new UserSpacePart();
                end = part.read(answer, start);
                String lines = answer.substring(start, end);
                parsed = part.peer().map(peer -> new ParsedPeer(lines, peer)).orElse(null);
            }
            if (parsed == null || now.putIfAbsent(first, parsed) != null) {
                malformed.add("peer " + number + " with "
                        + answer.substring(start, end).lines().count() + " fields");
            }
        }
        if (!isSame || now.size() != before.size()) {
            peers = new TreeMap<>();
            now.values().forEach(parsed -> peers.put(parsed.peer.key(), parsed.peer));
        }
        before = now;
        return new WireGuardState(
                own.isMalformed() ? Optional.empty() : own.privateKey().map(this::publicKey),
                own.listenPort(),
                peers,
                malformed);
    }

    private PublicKey32 publicKey(PrivateKey32 privateKey) {
        KeyPair pair = known;
        if (pair == null || !pair.privateKey.equals(privateKey)) {
            pair = new KeyPair(privateKey, crypto.agreementPublicKey(privateKey));
            known = pair;
        }
        return pair.publicKey;
    }
}
