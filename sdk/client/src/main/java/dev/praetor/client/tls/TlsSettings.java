package dev.praetor.client.tls;

import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings of a client, with the meaning that the CLI gives them.
 *
 * @param authorities the PEM files of the trusted CAs; empty for the JVM's CAs
 * @param certificate the client certificate, or null for none
 * @param key the private key of the client certificate
 * @param serverName the name that the agent's certificate must contain; empty for the host of its address
 * @param verify whether to verify the agent's certificate at all
 */
public record TlsSettings(
        List<Path> authorities,
        @Nullable Path certificate,
        @Nullable Path key,
        String serverName,
        boolean verify) {
    /** The settings that leave TLS to the JVM's default context. */
    public static final TlsSettings DEFAULT = new TlsSettings(List.of(), null, null, "", true);

    public TlsSettings withServerName(String name) {
        return new TlsSettings(authorities, certificate, key, name, verify);
    }

    /** Returns whether the host of an agent's address must match its certificate. */
    public boolean verifiesHost() {
        return verify && serverName.isEmpty();
    }

    /**
     * Reads the files and creates the context.
     *
     * @throws IllegalArgumentException if a file is unusable; the message names it
     */
    public SSLContext load() {
        KeyManager[] identity =
                certificate == null || key == null ? new KeyManager[0] : PemFiles.identity(certificate, key);
        X509TrustManager trust = PemFiles.trust(authorities);
        return PemFiles.context(identity, verifiesHost() ? trust : new ServerNameTrust(trust, serverName, verify));
    }
}
