package dev.weft.controlplane.coordinator.service;

import dev.weft.controlplane.coordinator.protocol.TlsKey;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.SecretFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERGeneralizedTime;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERUTCTime;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/**
 * The TLS key that identifies the coordinator. Machines pin the key; the certificate carries no information and is
 * regenerated at each start.
 */
final class TlsIdentity {
    private static final int MAX_FILE_BYTES = 4_096;
    private static final String NAME = "CN=weft-coordinator";
    /** Valid from 2020 to 9999, so that a wrong clock does not lock a machine out. */
    private static final Time FROM = new Time(new DERUTCTime("200101000000Z"));

    private static final Time TO = new Time(new DERGeneralizedTime("99991231235959Z"));

    private final KeyPair keys;

    private TlsIdentity(KeyPair keys) {
        this.keys = keys;
    }

    /** Generates and saves a key (ECDSA over P-256, which every TLS library supports). */
    static TlsIdentity create(Path file) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair keys = generator.generateKeyPair();
            Base64.Encoder base64 = Base64.getEncoder();
            String text = base64.encodeToString(keys.getPrivate().getEncoded()) + "\n"
                    + base64.encodeToString(keys.getPublic().getEncoded()) + "\n";
            SecretFiles.write(file, text.getBytes(StandardCharsets.US_ASCII));
            return new TlsIdentity(keys);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has P-256", e);
        }
    }

    /** Reads the key back. */
    static TlsIdentity load(Path file) {
        String[] lines = new String(SecretFiles.read(file, MAX_FILE_BYTES), StandardCharsets.US_ASCII).split("\n", -1);
        try {
            KeyFactory factory = KeyFactory.getInstance("EC");
            Base64.Decoder base64 = Base64.getDecoder();
            TlsIdentity identity = new TlsIdentity(new KeyPair(
                    factory.generatePublic(new X509EncodedKeySpec(base64.decode(lines.length > 1 ? lines[1] : ""))),
                    factory.generatePrivate(new PKCS8EncodedKeySpec(base64.decode(lines[0])))));
            // Fails if the two halves do not belong together.
            identity.certificate().verify(identity.keys.getPublic());
            return identity;
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new KeyFileException(
                    file + " is damaged. Restore it from a backup: without it the machines do not know this coordinator"
                            + " any more, and each has to be told the new key.",
                    e);
        }
    }

    /** The key as machines pin it: {@code sha256//…}. */
    String name() {
        return TlsKey.nameOf(keys.getPublic());
    }

    /** The encoded private key, known only to this coordinator. */
    byte[] privateBytes() {
        return keys.getPrivate().getEncoded();
    }

    SSLContext context() {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            PrivateKey key = keys.getPrivate();
            char[] inMemory = new char[0];
            store.setKeyEntry("weft", key, inMemory, new Certificate[] {certificate()});
            KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            managers.init(store, inMemory);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(managers.getKeyManagers(), null, null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot make a certificate: " + e.getMessage(), e);
        }
    }

    private Certificate certificate() throws GeneralSecurityException, IOException {
        AlgorithmIdentifier algorithm = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
        V3TBSCertificateGenerator generator = new V3TBSCertificateGenerator();
        generator.setSerialNumber(new ASN1Integer(1));
        generator.setIssuer(new X500Name(NAME));
        generator.setSubject(new X500Name(NAME));
        generator.setStartDate(FROM);
        generator.setEndDate(TO);
        generator.setSubjectPublicKeyInfo(
                SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded()));
        generator.setSignature(algorithm);
        TBSCertificate unsigned = generator.generateTBSCertificate();
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keys.getPrivate());
        signature.update(unsigned.getEncoded("DER"));
        byte[] whole = new DERSequence(new org.bouncycastle.asn1.ASN1Encodable[] {
                    unsigned, algorithm, new DERBitString(signature.sign())
                })
                .getEncoded("DER");
        return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(whole));
    }
}
