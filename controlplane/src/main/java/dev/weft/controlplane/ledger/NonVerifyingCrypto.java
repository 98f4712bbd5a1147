package dev.weft.controlplane.ledger;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;

/**
 * Skips signature checks. Every ledger entry was verified when it was accepted, and verifying a long history again
 * would take seconds.
 */
public final class NonVerifyingCrypto implements Crypto {
    public static final Crypto CRYPTO = new NonVerifyingCrypto();

    private NonVerifyingCrypto() {}

    /** Rebuilds the ledger from a copy, for queries that its view cannot answer. */
    public static Ledger ledger(LedgerCopy copy) {
        return Replay.ofHeld(copy.view().network(), CRYPTO, copy.self(), copy.entries());
    }

    @Override
    public boolean verify(PublicKey32 publicKey, byte[] message, byte[] signature) {
        return true;
    }

    @Override
    public PublicKey32 signingPublicKey(PrivateKey32 privateKey) {
        throw new UnsupportedOperationException();
    }

    /** What a draft writes passes only here, so it cannot be mistaken for a decision. */
    @Override
    public byte[] sign(PrivateKey32 privateKey, byte[] message) {
        return new byte[SIGNATURE_BYTES];
    }

    @Override
    public PublicKey32 agreementPublicKey(PrivateKey32 privateKey) {
        throw new UnsupportedOperationException();
    }

    @Override
    public byte[] agree(PrivateKey32 privateKey, PublicKey32 publicKey) {
        throw new UnsupportedOperationException();
    }

    @Override
    public byte[] deriveKey(byte[] secret, byte[] salt, byte[] info) {
        throw new UnsupportedOperationException();
    }

    @Override
    public byte[] seal(byte[] key, byte[] nonce, byte[] associatedData, byte[] plaintext) {
        throw new UnsupportedOperationException();
    }

    @Override
    public byte[] open(byte[] key, byte[] nonce, byte[] associatedData, byte[] ciphertext) {
        throw new UnsupportedOperationException();
    }
}
