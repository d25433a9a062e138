package dev.praetor.interop.agent;

import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.PemText;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import dev.praetor.build.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.util.List;

/** A free port and a certificate for an agent, because only the HTTPS port offers HTTP/2. */
public final class HttpsPort {

    private final EphemeralCa ca = new EphemeralCa("https");
    private final int port = Ports.free();

    /** Writes a certificate and its key to a directory, and returns the HCL that opens the port. */
    public String configure(Path directory) {
        Identity identity = ca.issue("agent", "127.0.0.1");
        X509Certificate certificate = identity.chain().getFirst();
        String key = PemText.ofPrivate(new KeyPair(certificate.getPublicKey(), identity.key()));
        try {
            return """
                ports { https = %d }
                tls { https { cert_file = "%s" key_file = "%s" } }
                """.formatted(
                            port,
                            Files.writeString(directory.resolve("https.pem"), PemText.of(certificate)),
                            Files.writeString(directory.resolve("https-key.pem"), key));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public String url() {
        return "https://127.0.0.1:" + port;
    }

    public String caPem() {
        return PemText.of(ca.certificate());
    }

    /** Creates a client that trusts the certificate. */
    public HttpClient newClient(HttpClient.Version version) {
        try {
            return HttpClient.newBuilder()
                    .version(version)
                    .sslContext(TlsContexts.of(null, List.of(ca.certificate())))
                    .build();
        } catch (TlsException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
