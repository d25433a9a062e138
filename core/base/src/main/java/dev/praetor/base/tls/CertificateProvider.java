package dev.praetor.base.tls;

import dev.praetor.base.pki.NamelessCertificate;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.security.NoSuchAlgorithmException;
import java.security.NoSuchProviderException;
import java.security.Provider;
import java.security.Security;
import java.security.cert.CRL;
import java.security.cert.CRLException;
import java.security.cert.CertPath;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateFactorySpi;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Lets a handshake receive a {@link NamelessCertificate}. The JDK's TLS parses the peer's chain with the preferred
 * provider before it calls any trust manager, so even a client that skips verification needs this. Thread-safe.
 */
final class CertificateProvider extends Provider {

    private static final long serialVersionUID = 1;

    private CertificateProvider() {
        super("PraetorX509", "1", "X.509 certificates whose names may be empty");
        putService(new Service(this, "CertificateFactory", "X.509", Factory.class.getName(), List.of(), Map.of()) {
            @Override
            public Object newInstance(Object parameter) throws NoSuchAlgorithmException {
                try {
                    return new Factory(CertificateFactory.getInstance("X.509", "SUN"));
                } catch (CertificateException | NoSuchProviderException missing) {
                    // The JDK goes on to the next provider.
                    throw new NoSuchAlgorithmException(missing);
                }
            }
        });
    }

    /** Makes this the preferred provider of the process, unless the server is embedded in another application. */
    static void install() {
        if (ClassLoader.getSystemClassLoader().equals(CertificateProvider.class.getClassLoader())) {
            Security.insertProviderAt(new CertificateProvider(), 1);
        }
    }

    private static final class Factory extends CertificateFactorySpi {

        private final CertificateFactory jdk;

        Factory(CertificateFactory jdk) {
            this.jdk = jdk;
        }

        @Override
        public Certificate engineGenerateCertificate(InputStream in) throws CertificateException {
            if (!(in instanceof ByteArrayInputStream bytes)) {
                return jdk.generateCertificate(in);
            }
            bytes.mark(0);
            try {
                return jdk.generateCertificate(bytes);
            } catch (CertificateException rejection) {
                bytes.reset();
                return NamelessCertificate.recover(bytes.readAllBytes(), jdk, rejection);
            }
        }

        @Override
        public Collection<? extends Certificate> engineGenerateCertificates(InputStream in)
                throws CertificateException {
            return jdk.generateCertificates(in);
        }

        @Override
        public CertPath engineGenerateCertPath(InputStream in) throws CertificateException {
            return jdk.generateCertPath(in);
        }

        @Override
        public CertPath engineGenerateCertPath(InputStream in, String encoding) throws CertificateException {
            return jdk.generateCertPath(in, encoding);
        }

        @Override
        public CertPath engineGenerateCertPath(List<? extends Certificate> certificates) throws CertificateException {
            return jdk.generateCertPath(certificates);
        }

        @Override
        public Iterator<String> engineGetCertPathEncodings() {
            return jdk.getCertPathEncodings();
        }

        @Override
        public CRL engineGenerateCRL(InputStream in) throws CRLException {
            return jdk.generateCRL(in);
        }

        @Override
        public Collection<? extends CRL> engineGenerateCRLs(InputStream in) throws CRLException {
            return jdk.generateCRLs(in);
        }
    }
}
