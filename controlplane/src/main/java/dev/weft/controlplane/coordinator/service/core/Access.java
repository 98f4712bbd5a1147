package dev.weft.controlplane.coordinator.service.core;

import dev.weft.controlplane.coordinator.protocol.Reason;
import dev.weft.controlplane.coordinator.protocol.Session;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Authenticates requests. Each machine has its own token, and one additional token gives users read access. */
final class Access {
    private static final byte[] TOKEN = "weft-coordinator-token-1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] VISIT = "weft-coordinator-visit-1".getBytes(StandardCharsets.US_ASCII);
    private static final Pattern FORM = Pattern.compile("([a-z2-7]{26})\\.([0-9a-f]{16})\\.([0-9a-f]{64})");

    private final Crypto crypto;
    private final byte[] secret;
    private final String readerToken;

    Access(Crypto crypto, byte[] secret, String readerToken) {
        this.crypto = crypto;
        this.secret = secret.clone();
        this.readerToken = readerToken;
    }

    String tokenOf(Session session) {
        return token(session, TOKEN);
    }

    /** Returns a token for read-only access. */
    String visitorToken(Session session) {
        return token(session, VISIT);
    }

    private String token(Session session, byte[] use) {
        byte[] proof = crypto.deriveKey(session.key(), new byte[0], use);
        HexFormat hex = HexFormat.of();
        return session.node() + "." + hex.toHexDigits(session.number()) + "." + hex.formatHex(proof);
    }

    boolean isReader(String token) {
        return isEqual(token, readerToken);
    }

    /** Whether the token was issued to a visitor with a session number of at least {@code sinceNumber}. */
    boolean isVisitor(String token, long sinceNumber) throws RefusedException {
        Matcher parts = FORM.matcher(token);
        return parts.matches()
                && HexFormat.fromHexDigitsToLong(parts.group(2)) >= sinceNumber
                && isEqual(token, visitorToken(session(parts)));
    }

    /** The machine that got the token when it registered. */
    NodeId machineOf(String token) throws RefusedException {
        Matcher parts = FORM.matcher(token);
        if (parts.matches()) {
            Session session = session(parts);
            if (isEqual(token, tokenOf(session))) {
                return session.node();
            }
        }
        throw new RefusedException(
                Reason.NO_ACCESS,
                "send 'Authorization: Bearer TOKEN' with the token in the coordinator's file reader.token,"
                        + " or the one that a machine gets when it registers");
    }

    private Session session(Matcher parts) throws RefusedException {
        return Session.derive(crypto, secret, node(parts.group(1)), HexFormat.fromHexDigitsToLong(parts.group(2)));
    }

    private static boolean isEqual(String given, String expected) {
        return MessageDigest.isEqual(
                expected.getBytes(StandardCharsets.US_ASCII), given.getBytes(StandardCharsets.US_ASCII));
    }

    private static NodeId node(String text) throws RefusedException {
        try {
            return NodeId.parse(text);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(Reason.NO_ACCESS, "the token is damaged");
        }
    }
}
