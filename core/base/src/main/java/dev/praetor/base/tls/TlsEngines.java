package dev.praetor.base.tls;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Creates TLS engines with the configured versions, cipher suites and curves. Only outgoing connections can use BoringSSL.
 * Immutable.
 *
 * <p>Only a full handshake presents certificates. Sessions are therefore never resumed when the peer's certificate is
 * verified, because resumption would keep accepting an expired certificate.
 */
public final class TlsEngines {

    private final @Nullable Identity identity;
    private final X509ExtendedTrustManager trust;
    private final TlsOptions options;
    private final String[] protocols;
    private final String[] suites;
    private final String[] groups;

    /**
     * The shared context for session resumption; {@code null} if each connection gets its own context and session
     * cache.
     */
    private final @Nullable SSLContext shared;

    private TlsEngines(
            @Nullable Identity identity, X509ExtendedTrustManager trust, TlsOptions options, boolean resuming)
            throws TlsException {
        this.identity = identity;
        this.trust = trust;
        this.options = options;
        SSLContext context = TlsContexts.with(identity, trust);
        this.protocols = options.versions().toArray(new String[0]);
        this.suites = enabledSuites(context, options);
        this.groups = options.curves().stream()
                .map(TlsCurve::jdkName)
                .filter(Objects::nonNull)
                .toArray(String[]::new);
        if (groups.length == 0 && !options.curves().isEmpty()) {
            throw new TlsException("tls: the JDK supports none of the curves " + options.curves());
        }
        this.shared = resuming ? context : null;
    }

    /**
     * Creates engines that verify the peer's certificate on every connection.
     *
     * @param identity the identity to present; {@code null} for none
     */
    public static TlsEngines verifyingWith(
            @Nullable Identity identity, X509ExtendedTrustManager trust, TlsOptions options) throws TlsException {
        return new TlsEngines(identity, trust, options, false);
    }

    /** Creates server engines that request no client certificate and so allow session resumption. */
    static TlsEngines resuming(Identity identity, TlsOptions options) throws TlsException {
        return new TlsEngines(identity, new TrustAll(), options, true);
    }

    private static String[] enabledSuites(SSLContext context, TlsOptions options) {
        List<String> suites = options.suites();
        if (suites.isEmpty() && options.curves().isEmpty()) {
            return new String[0];
        }
        List<String> enabled = new ArrayList<>();
        for (String each : context.getDefaultSSLParameters().getCipherSuites()) {
            // Suites of TLS 1.3 name no key exchange. A key exchange other than ECDHE would bypass the curves.
            if (!each.contains("_WITH_") || (suites.isEmpty() && each.startsWith("TLS_ECDHE_"))) {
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
     * Returns an engine for an outgoing connection. Pass it to an {@code SslHandler}, which frees its native memory.
     *
     * @param library the preferred implementation. With BoringSSL, the caller must heed {@link TlsLibrary#needsJdk}
     * @param name the SNI name, which a name-checking {@link ServerTrust} also verifies; may differ from the host
     * @param verify whether the JDK also verifies the name
     */
    public SSLEngine client(TlsLibrary library, String name, int port, boolean verify) throws TlsException {
        SSLEngine engine = newClient(library, name, port, List.of());
        SSLParameters parameters = engine.getSSLParameters();
        ServerName.configureIfValid(parameters, name, verify);
        engine.setSSLParameters(parameters);
        return engine;
    }

    /**
     * Like {@link #client}, but verifies the name and always sends it, for a listener or gateway that routes by SNI.
     *
     * @param protocol the ALPN protocol to offer
     */
    public SSLEngine routedClient(TlsLibrary library, String name, int port, String protocol) throws TlsException {
        // Netty's BoringSSL engine cannot send a name with underscores.
        SSLEngine engine =
                newClient(ServerName.isValidSni(name) ? library : TlsLibrary.JDK, name, port, List.of(protocol));
        SSLParameters parameters = engine.getSSLParameters();
        ServerName.configure(parameters, name, true);
        parameters.setApplicationProtocols(new String[] {protocol});
        engine.setSSLParameters(parameters);
        return engine;
    }

    private SSLEngine newClient(TlsLibrary library, String name, int port, List<String> alpn) throws TlsException {
        if (library == TlsLibrary.BORINGSSL && BoringClientTls.suits(identity, trust, options)) {
            try {
                return BoringClientTls.engine(identity, trust, options, alpn, name, port);
            } catch (SSLException e) {
                throw new TlsException("tls: " + e.getMessage(), e);
            }
        }
        SSLEngine engine = context().createSSLEngine(name, port);
        engine.setUseClientMode(true);
        return restrict(engine);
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
        if (groups.length > 0) {
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setNamedGroups(groups);
            engine.setSSLParameters(parameters);
        }
        return engine;
    }
}
