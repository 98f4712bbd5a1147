package dev.weft.controlplane.identity;

import dev.weft.controlplane.collection.LruMap;
import java.util.Map;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.modes.ChaCha20Poly1305;
import org.bouncycastle.crypto.params.AEADParameters;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.math.ec.rfc7748.X25519;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.jspecify.annotations.Nullable;

/** Implements the primitives with Bouncy Castle's lightweight API. */
public final class BouncyCastleCrypto implements Crypto {
    /** The number of authors' keys cached as curve points; decoding a point takes a fifth of a signature check. */
    private static final int MAX_POINTS = 1_024;

    private final Map<PublicKey32, Ed25519.PublicPoint> points = new LruMap<>(MAX_POINTS);

    /** Cached because a signature also covers the public key, and deriving that key takes as long as signing. */
    private volatile @Nullable Signer lastSigner;

    private record Signer(PrivateKey32 privateKey, byte[] publicKey) {}

    @Override
    public PublicKey32 signingPublicKey(PrivateKey32 privateKey) {
        byte[] publicKey = new byte[PublicKey32.BYTES];
        Ed25519.generatePublicKey(privateKey.toBytes(), 0, publicKey, 0);
        return PublicKey32.fromBytes(publicKey);
    }

    @Override
    public byte[] sign(PrivateKey32 privateKey, byte[] message) {
        Signer signer = lastSigner;
        if (signer == null || !signer.privateKey.equals(privateKey)) {
            signer = new Signer(privateKey, signingPublicKey(privateKey).toBytes());
            lastSigner = signer;
        }
        byte[] signature = new byte[SIGNATURE_BYTES];
        Ed25519.sign(privateKey.toBytes(), 0, signer.publicKey, 0, message, 0, message.length, signature, 0);
        return signature;
    }

    @Override
    public boolean verify(PublicKey32 publicKey, byte[] message, byte[] signature) {
        if (signature.length != SIGNATURE_BYTES) {
            return false;
        }
        Ed25519.PublicPoint point = point(publicKey);
        return point != null && Ed25519.verify(signature, 0, point, message, 0, message.length);
    }

    /** Returns null if the key is invalid. */
    private Ed25519.@Nullable PublicPoint point(PublicKey32 key) {
        synchronized (points) {
            Ed25519.PublicPoint known = points.get(key);
            if (known != null) {
                return known;
            }
        }
        Ed25519.PublicPoint found = Ed25519.validatePublicKeyPartialExport(key.toBytes(), 0);
        if (found != null) {
            synchronized (points) {
                points.put(key, found);
            }
        }
        return found;
    }

    @Override
    public PublicKey32 agreementPublicKey(PrivateKey32 privateKey) {
        byte[] publicKey = new byte[PublicKey32.BYTES];
        X25519.scalarMultBase(privateKey.toBytes(), 0, publicKey, 0);
        return PublicKey32.fromBytes(publicKey);
    }

    @Override
    public byte @Nullable [] agree(PrivateKey32 privateKey, PublicKey32 publicKey) {
        byte[] secret = new byte[PublicKey32.BYTES];
        return X25519.calculateAgreement(privateKey.toBytes(), 0, publicKey.toBytes(), 0, secret, 0) ? secret : null;
    }

    @Override
    public byte[] deriveKey(byte[] secret, byte[] salt, byte[] info) {
        HKDFBytesGenerator generator = new HKDFBytesGenerator(new SHA256Digest());
        generator.init(new HKDFParameters(secret, salt, info));
        byte[] key = new byte[32];
        generator.generateBytes(key, 0, key.length);
        return key;
    }

    @Override
    public byte[] seal(byte[] key, byte[] nonce, byte[] associatedData, byte[] plaintext) {
        try {
            return run(true, key, nonce, associatedData, plaintext);
        } catch (InvalidCipherTextException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public byte @Nullable [] open(byte[] key, byte[] nonce, byte[] associatedData, byte[] ciphertext) {
        if (ciphertext.length < TAG_BYTES) {
            return null;
        }
        try {
            return run(false, key, nonce, associatedData, ciphertext);
        } catch (InvalidCipherTextException e) {
            return null;
        }
    }

    private static byte[] run(boolean sealing, byte[] key, byte[] nonce, byte[] associatedData, byte[] input)
            throws InvalidCipherTextException {
        ChaCha20Poly1305 cipher = new ChaCha20Poly1305();
        cipher.init(sealing, new AEADParameters(new KeyParameter(key), TAG_BYTES * 8, nonce, associatedData));
        byte[] output = new byte[cipher.getOutputSize(input.length)];
        int written = cipher.processBytes(input, 0, input.length, output, 0);
        cipher.doFinal(output, written);
        return output;
    }
}
