package dev.weft.controlplane.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Libsodium passes the same vectors, and agrees with Bouncy Castle where the standards leave a choice. */
class SodiumCryptoTest extends CryptoVectorsTest {
    private static final long SEED = 25_519;

    private final Crypto sodium = SodiumCrypto.orPortable();
    private final Crypto portable = new BouncyCastleCrypto();

    @Override
    Crypto underTest() {
        return SodiumCrypto.orPortable();
    }

    @BeforeAll
    static void needsTheLibrary() {
        assumeTrue(SodiumCrypto.orPortable() instanceof SodiumCrypto, "libsodium is not installed");
    }

    /** Of the empty message, with a point of order 8 added to key or commitment. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "key of mixed order; holds only with the cofactor, true,"
                + " 40a4cf5c611d737a2f1c6fcca84d9cabfed80987f186a5a6c57e629bff1af27f,"
                + " 5866666666666666666666666666666666666666666666666666666666666666"
                + "3b38bfdffc383ea587d8ed1608d31825284256f3d314d733ef3f09dffb7b9f0d",
        "key of mixed order; holds without, true,"
                + " 40a4cf5c611d737a2f1c6fcca84d9cabfed80987f186a5a6c57e629bff1af27f,"
                + " c9a3f86aae465f0e56513864510f3997561fa2c9e85ea21dc2292309f3cd6022"
                + "b3c43895f5d8a367e02b49cb5058f0463629121f3c7bb01cae79d13c0669970e",
        "both of mixed order; holds without, true,"
                + " 40a4cf5c611d737a2f1c6fcca84d9cabfed80987f186a5a6c57e629bff1af27f,"
                + " da99e28ba529cdde35a25fba9059e78ecaee239f99755b9b1aa4f65df00803e2"
                + "e35f7a1c573c04ff251b39891342c3f908466d473a02c47a52be41e2b9821100",
        "commitment of mixed order, true,"
                + " ef4f62f8479733ad879cfaced3c89a9c39dd4fc795ef2efa1c3eafe4d729a081,"
                + " 98519eadf35b995233b51b5cd23e9cc5a28b639b5a4af0ec903cb960d81b7819"
                + "126243d840934d1ca15d6736abd3349d48cd95c01896b2182a004dfee8b0b602",
        "commitment of small order, true,"
                + " ef4f62f8479733ad879cfaced3c89a9c39dd4fc795ef2efa1c3eafe4d729a081,"
                + " 0100000000000000000000000000000000000000000000000000000000000000"
                + "644b748ed4540255790c448af1611c9fef75f0b7c74568684ddb7f345520bb08",
        "scalar not reduced, false,"
                + " ef4f62f8479733ad879cfaced3c89a9c39dd4fc795ef2efa1c3eafe4d729a081,"
                + " edc876d6831fd2105d0b4389ca2e283166469289146e2ce06faefe98b22548df"
                + "c112ee0f1fee6a2746b6e6c041b53a4bc344f4ee4842bf50c49d07b706b8a016"
    })
    void craftedSignaturesAreJudgedAlike(String name, boolean isValid, String keyHex, String signatureHex) {
        PublicKey32 key = PublicKey32.fromBytes(HexFormat.of().parseHex(keyHex));
        byte[] signature = HexFormat.of().parseHex(signatureHex);
        assertThat(portable.verify(key, new byte[0], signature)).isEqualTo(isValid);
        assertThat(sodium.verify(key, new byte[0], signature)).isEqualTo(isValid);
    }

    @Test
    void bothGiveTheSameForAnyInput() {
        SplittableRandom random = new SplittableRandom(SEED);
        for (int length = 0; length < 300; length++) {
            PrivateKey32 key = PrivateKey32.random(random);
            PublicKey32 point = PublicKey32.fromBytes(bytes(random, PublicKey32.BYTES));
            byte[] message = bytes(random, length);
            byte[] nonce = bytes(random, Crypto.NONCE_BYTES);
            byte[] header = bytes(random, length % 20);
            byte[] sealed = portable.seal(key.toBytes(), nonce, header, message);

            assertThat(sodium.sign(key, message)).isEqualTo(portable.sign(key, message));
            assertThat(sodium.agreementPublicKey(key)).isEqualTo(portable.agreementPublicKey(key));
            assertThat(sodium.agree(key, point)).isEqualTo(portable.agree(key, point));
            assertThat(sodium.seal(key.toBytes(), nonce, header, message)).isEqualTo(sealed);
            assertThat(sodium.open(key.toBytes(), nonce, header, sealed)).isEqualTo(message);
            sealed[length] ^= 1;
            assertThat(sodium.open(key.toBytes(), nonce, header, sealed)).isNull();
        }
    }

    @Test
    void shortArraysNeverReachTheLibrary() {
        byte[] text = new byte[Crypto.TAG_BYTES];
        assertThatIllegalArgumentException().isThrownBy(() -> sodium.seal(new byte[31], new byte[12], text, text));
        assertThatIllegalArgumentException().isThrownBy(() -> sodium.open(new byte[32], new byte[11], text, text));
    }

    @Test
    void aMissingLibraryIsNotAnError() {
        assertThat(LibSodium.load(List.of("libsodium.so.0"))).isFalse();
    }

    private static byte[] bytes(SplittableRandom random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
