package dev.praetor.base.tls;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLException;

/** Applies the settings that BoringSSL's listeners and outgoing connections share. Stateless. */
final class BoringContexts {

    private static final List<String> TLS_13_SUITES =
            List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    /** The TLS 1.2 cipher suites that Go offers by default. */
    private static final List<String> DEFAULT_TLS_12_SUITES = List.of(
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA");

    private BoringContexts() {}

    /**
     * Builds a context, which the caller must release. Each of its engines retains it too.
     *
     * @param protocols the ALPN protocols, in order of preference; empty for none
     */
    static SslContext build(SslContextBuilder builder, TlsOptions options, List<String> protocols) throws SSLException {
        List<String> offered = new ArrayList<>(TLS_13_SUITES);
        offered.addAll(options.suites().isEmpty() ? DEFAULT_TLS_12_SUITES : options.suites());
        builder.sslProvider(SslProvider.OPENSSL_REFCNT)
                .protocols(options.versions())
                .ciphers(offered, SupportedCipherSuiteFilter.INSTANCE)
                .option(OpenSslContextOption.USE_TASKS, false);
        if (!protocols.isEmpty()) {
            builder.applicationProtocolConfig(new ApplicationProtocolConfig(
                    Protocol.ALPN,
                    SelectorFailureBehavior.NO_ADVERTISE,
                    SelectedListenerFailureBehavior.ACCEPT,
                    protocols));
        }
        if (!options.curves().isEmpty()) {
            builder.option(
                    OpenSslContextOption.GROUPS,
                    options.curves().stream().map(TlsCurve::configName).toArray(String[]::new));
        }
        return builder.build();
    }
}
