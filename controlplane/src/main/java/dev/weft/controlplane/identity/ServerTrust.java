package dev.weft.controlplane.identity;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** Trusts a TLS server by its key alone, regardless of the rest of the certificate. */
public final class ServerTrust extends X509ExtendedTrustManager {
    private final Predicate<PublicKey> isTrusted;

    /** Thrown when the server presents a key that is not trusted. */
    public static final class OtherKeyException extends CertificateException {
        private static final long serialVersionUID = 1L;

        public final PublicKey shown;

        OtherKeyException(PublicKey shown) {
            super("the server has another key");
            this.shown = shown;
        }
    }

    private ServerTrust(Predicate<PublicKey> isTrusted) {
        this.isTrusted = isTrusted;
    }

    public static SSLSocketFactory sockets(Predicate<PublicKey> isTrusted) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new ServerTrust(isTrusted)}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has TLS", e);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        if (!isTrusted.test(chain[0].getPublicKey())) {
            throw new OtherKeyException(chain[0].getPublicKey());
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("a client serves nobody");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
