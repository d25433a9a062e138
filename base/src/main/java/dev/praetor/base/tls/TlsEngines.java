package dev.praetor.base.tls;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Creates JDK TLS engines with the configured versions and cipher suites. Immutable.
 *
 * <p>Only a full handshake presents certificates. Sessions are therefore never resumed when the peer's certificate is
 * verified, because resumption would keep accepting an expired certificate.
 */
public final class TlsEngines {

    private final @Nullable Identity identity;
    private final X509ExtendedTrustManager trust;
    private final String[] protocols;
    private final String[] suites;

    /**
     * The shared context for session resumption; {@code null} if each connection gets its own context and session
     * cache.
     */
    private final @Nullable SSLContext shared;

    private TlsEngines(
            @Nullable Identity identity,
            X509ExtendedTrustManager trust,
            List<String> protocols,
            List<String> suites,
            boolean resuming)
            throws TlsException {
        this.identity = identity;
        this.trust = trust;
        SSLContext context = TlsContexts.with(identity, trust);
        this.protocols = protocols.toArray(new String[0]);
        this.suites = enabledSuites(context, suites);
        this.shared = resuming ? context : null;
    }

    /**
     * Creates engines that verify the peer's certificate on every connection.
     *
     * @param identity the identity to present; {@code null} for none
     * @param protocols the JDK's version names, lowest first
     * @param suites the TLS 1.2 cipher suites, ignoring those that the JDK lacks; empty for the defaults. TLS 1.3
     *     suites are always enabled
     */
    public static TlsEngines verifyingWith(
            @Nullable Identity identity, X509ExtendedTrustManager trust, List<String> protocols, List<String> suites)
            throws TlsException {
        return new TlsEngines(identity, trust, protocols, suites, false);
    }

    /** Creates server engines that request no client certificate and so allow session resumption. */
    static TlsEngines resuming(Identity identity, List<String> protocols, List<String> suites) throws TlsException {
        return new TlsEngines(identity, new TrustAll(), protocols, suites, true);
    }

    private static String[] enabledSuites(SSLContext context, List<String> suites) {
        if (suites.isEmpty()) {
            return new String[0];
        }
        List<String> enabled = new ArrayList<>();
        for (String each : context.getDefaultSSLParameters().getCipherSuites()) {
            // Suites of TLS 1.3 name no key exchange.
            if (!each.contains("_WITH_")) {
                enabled.add(each);
            }
        }
        List<String> supported =
                Arrays.asList(context.getSupportedSSLParameters().getCipherSuites());
        suites.stream().filter(supported::contains).forEach(enabled::add);
        return enabled.toArray(new String[0]);
    }

    /** Returns an engine for an incoming connection. It does not require a client certificate. */
    public SSLEngine server() {
        SSLEngine engine = context().createSSLEngine();
        engine.setUseClientMode(false);
        return restrict(engine);
    }

    /**
     * Returns an engine for an outgoing connection.
     *
     * @param name the SNI name, which a name-checking {@link ServerTrust} also verifies; may differ from the host
     * @param verify whether the JDK also verifies the name
     */
    public SSLEngine client(String name, int port, boolean verify) {
        SSLEngine engine = restrict(context().createSSLEngine(name, port));
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        ServerName.configureIfValid(parameters, name, verify);
        engine.setSSLParameters(parameters);
        return engine;
    }

    /** Returns an engine that verifies a name and always sends it, for a listener or gateway that routes by SNI. */
    public SSLEngine routedClient(String name, int port) {
        SSLEngine engine = client(name, port, true);
        SSLParameters parameters = engine.getSSLParameters();
        ServerName.configure(parameters, name, true);
        engine.setSSLParameters(parameters);
        return engine;
    }

    private SSLContext context() {
        if (shared != null) {
            return shared;
        }
        try {
            return TlsContexts.with(identity, trust);
        } catch (TlsException e) {
            throw new IllegalStateException("failed to rebuild a TLS context that was valid before", e);
        }
    }

    private SSLEngine restrict(SSLEngine engine) {
        engine.setEnabledProtocols(protocols);
        if (suites.length > 0) {
            engine.setEnabledCipherSuites(suites);
        }
        return engine;
    }
}
