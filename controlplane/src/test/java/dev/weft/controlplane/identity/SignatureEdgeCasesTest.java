package dev.weft.controlplane.identity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Ed25519 libraries disagree on crafted signatures, and members that disagreed on an entry would split the mesh. These
 * verdicts are therefore part of the protocol: another version of the library has to give the same ones.
 */
class SignatureEdgeCasesTest {
    /** Each signs the empty message. "Mixed order" means that a point of order 8 was added. */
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
                + "c112ee0f1fee6a2746b6e6c041b53a4bc344f4ee4842bf50c49d07b706b8a016",
        "neutral commitment, true,"
                + " 0f43fbe692217a1e42b65dab61c8ac26810ba711ecbd9c597463d48c231d7b6b,"
                + " 0100000000000000000000000000000000000000000000000000000000000000"
                + "ed9f6c9da38a26cb8bab27cb2a369810011af291de7de3c8741fe8076120e30e",
        "neutral commitment with y not reduced, false,"
                + " 0f43fbe692217a1e42b65dab61c8ac26810ba711ecbd9c597463d48c231d7b6b,"
                + " eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f"
                + "1f02ee69777bcbdfcb901d33fb71da7cf539962c0d5610101909c2086dcf790c",
        "neutral commitment with x as minus zero, false,"
                + " 0f43fbe692217a1e42b65dab61c8ac26810ba711ecbd9c597463d48c231d7b6b,"
                + " 0100000000000000000000000000000000000000000000000000000000000080"
                + "78bd2c81f346f5efb3448772902bb696625ff7562ed0703b9bfd44fc1c5bdd08",
        "neutral key, false,"
                + " 0100000000000000000000000000000000000000000000000000000000000000,"
                + " 5866666666666666666666666666666666666666666666666666666666666666"
                + "0100000000000000000000000000000000000000000000000000000000000000",
        "neutral key with y not reduced, false,"
                + " eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f,"
                + " 5866666666666666666666666666666666666666666666666666666666666666"
                + "0100000000000000000000000000000000000000000000000000000000000000",
        "key of order 2, false,"
                + " ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f,"
                + " 5866666666666666666666666666666666666666666666666666666666666666"
                + "0100000000000000000000000000000000000000000000000000000000000000",
        "key of order 4, false,"
                + " 0000000000000000000000000000000000000000000000000000000000000000,"
                + " 5866666666666666666666666666666666666666666666666666666666666666"
                + "0100000000000000000000000000000000000000000000000000000000000000",
        "key of order 8, false,"
                + " c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a,"
                + " 5866666666666666666666666666666666666666666666666666666666666666"
                + "0100000000000000000000000000000000000000000000000000000000000000",
        "key off the curve, false,"
                + " 0200000000000000000000000000000000000000000000000000000000000000,"
                + " 5866666666666666666666666666666666666666666666666666666666666666"
                + "0100000000000000000000000000000000000000000000000000000000000000"
    })
    void edgeCaseSignaturesVerifyAsPinned(String name, boolean isValid, String keyHex, String signatureHex) {
        PublicKey32 key = PublicKey32.fromBytes(HexFormat.of().parseHex(keyHex));
        byte[] signature = HexFormat.of().parseHex(signatureHex);
        Crypto crypto = new BouncyCastleCrypto();

        assertThat(crypto.verify(key, new byte[0], signature)).isEqualTo(isValid);
        assertThat(crypto.verify(key, new byte[0], signature))
                .as("with the key cached")
                .isEqualTo(isValid);
    }
}
