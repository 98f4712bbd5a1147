package dev.weft.agent.tcp;

import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.TcpUrl;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Opens the WebSocket, and has both ends prove their member keys. It does not rely on TLS, which nginx or an inspecting
 * proxy may end.
 *
 * <pre>
 *   request     Authorization: Bearer base64url(ephemeral X25519 key 32 | sealed(the client's Ed25519 key 32) 48)
 *   challenge   random 32 | the tag of sealing nothing with these as associated data 16
 *   proof       Ed25519 signature 64, over domain | network | the server's control key | challenge
 * </pre>
 *
 * <p>The sealing key is HKDF(X25519 of the ephemeral key and the server's control key, domain | network). So only those
 * who know the network and that key, from a token or the ledger, get a response other than 404. The challenge's key is
 * salted with its random bytes, and makes a recorded request worthless.
 */
record Handshake(Crypto crypto, NetworkId network, IdentityKeys keys, RandomGenerator random) {
    private static final byte[] DOMAIN = "weft-tcp-1\0".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NOTHING = {};
    private static final String BEARER = "Bearer ";
    private static final int KEY_BYTES = PublicKey32.BYTES;
    private static final int CREDENTIAL_BYTES = 2 * KEY_BYTES + Crypto.TAG_BYTES;
    private static final int CHALLENGE_BYTES = KEY_BYTES + Crypto.TAG_BYTES;
    private static final int WEBSOCKET_KEY_BYTES = 16;

    /** Each key seals once. */
    private static final byte[] NONCE = new byte[Crypto.NONCE_BYTES];

    /** A node that has proved its key. Whether it is a member is not known yet. */
    record Client(NodeId node, WebSocket socket) {}

    private record Credential(PublicKey32 signingKey, byte[] secret) {}

    /** The client's part. */
    WebSocket connect(TcpUrl url, PublicKey32 serverKey, InputStream in, OutputStream out) throws IOException {
        PrivateKey32 ephemeral = PrivateKey32.random(random);
        byte[] secret = crypto.agree(ephemeral, serverKey);
        if (secret == null) {
            throw new ProtocolException("that member's key is invalid");
        }
        byte[] credential = join(
                crypto.agreementPublicKey(ephemeral).toBytes(),
                crypto.seal(
                        key(secret, NOTHING),
                        NONCE,
                        NOTHING,
                        crypto.signingPublicKey(keys.signing()).toBytes()));
        String key = Base64.getEncoder().encodeToString(randomBytes(WEBSOCKET_KEY_BYTES));
        HttpHead.of(
                        "GET " + url.path() + " HTTP/1.1",
                        "Host: " + url.authority(),
                        // Web firewalls such as Cloudflare's challenge a request that has none.
                        "User-Agent: Weft",
                        "Upgrade: websocket",
                        "Connection: Upgrade",
                        "Sec-WebSocket-Version: 13",
                        "Sec-WebSocket-Key: " + key,
                        "Authorization: " + BEARER
                                + Base64.getUrlEncoder().withoutPadding().encodeToString(credential))
                .write(out);
        HttpHead response = HttpHead.read(in);
        if (response.status() >= 500) {
            throw new ProtocolException("the web server there answers with HTTP status " + response.status()
                    + ": the agent behind it may be down, or listen elsewhere");
        }
        if (response.status() != 101 || !response.header("Sec-WebSocket-Accept").equals(WebSocket.accept(key))) {
            throw new ProtocolException("it answers with HTTP status " + response.status()
                    + " and no WebSocket: another server has that URL, or a web server in front does not pass on the"
                    + " headers Upgrade, Connection and Authorization");
        }
        WebSocket socket = WebSocket.ofClient(in, out, random);
        byte[] challenge = socket.read(CHALLENGE_BYTES);
        if (!Arrays.equals(challenge, challenge(secret, Arrays.copyOf(challenge, KEY_BYTES)))) {
            throw new ProtocolException("the server there does not have that member's key");
        }
        byte[] proof = crypto.sign(keys.signing(), signed(serverKey, challenge));
        socket.write(proof, proof.length);
        return socket;
    }

    /** The server's part. Every request without a valid credential gets the same answer. */
    Client accept(InputStream in, OutputStream out) throws IOException {
        HttpHead request = HttpHead.read(in);
        Credential credential = open(request.header("Authorization"));
        if (credential == null || !request.header("Upgrade").equalsIgnoreCase("websocket")) {
            HttpHead.of("HTTP/1.1 404 Not Found", "Content-Length: 0", "Connection: close")
                    .write(out);
            throw new ProtocolException("the request has no valid credential");
        }
        HttpHead.of(
                        "HTTP/1.1 101 Switching Protocols",
                        "Upgrade: websocket",
                        "Connection: Upgrade",
                        "Sec-WebSocket-Accept: " + WebSocket.accept(request.header("Sec-WebSocket-Key")))
                .write(out);
        WebSocket socket = WebSocket.ofServer(in, out);
        byte[] challenge = challenge(credential.secret, randomBytes(KEY_BYTES));
        socket.write(challenge, challenge.length);
        byte[] proof = socket.read(Crypto.SIGNATURE_BYTES);
        if (!crypto.verify(
                credential.signingKey, signed(crypto.agreementPublicKey(keys.control()), challenge), proof)) {
            throw new ProtocolException("the client does not have the key that it names");
        }
        return new Client(NodeId.of(credential.signingKey), socket);
    }

    private @Nullable Credential open(String authorization) {
        byte[] bytes;
        try {
            bytes = authorization.startsWith(BEARER)
                    ? Base64.getUrlDecoder().decode(authorization.substring(BEARER.length()))
                    : NOTHING;
        } catch (IllegalArgumentException e) {
            return null;
        }
        byte[] secret = bytes.length == CREDENTIAL_BYTES
                ? crypto.agree(keys.control(), PublicKey32.fromBytes(Arrays.copyOf(bytes, KEY_BYTES)))
                : null;
        if (secret == null) {
            return null;
        }
        byte[] signingKey =
                crypto.open(key(secret, NOTHING), NONCE, NOTHING, Arrays.copyOfRange(bytes, KEY_BYTES, bytes.length));
        return signingKey == null ? null : new Credential(PublicKey32.fromBytes(signingKey), secret);
    }

    private byte[] challenge(byte[] secret, byte[] salt) {
        return join(salt, crypto.seal(key(secret, join(DOMAIN, salt)), NONCE, salt, NOTHING));
    }

    private byte[] key(byte[] secret, byte[] salt) {
        return crypto.deriveKey(secret, salt, join(DOMAIN, network.toBytes()));
    }

    private byte[] signed(PublicKey32 serverKey, byte[] challenge) {
        return join(join(DOMAIN, network.toBytes()), join(serverKey.toBytes(), challenge));
    }

    private byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static byte[] join(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }
}
