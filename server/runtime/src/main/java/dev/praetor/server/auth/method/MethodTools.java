package dev.praetor.server.auth.method;

import dev.praetor.base.http.SharedTls;
import dev.praetor.base.http.WebClient;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.base.tls.SystemCas;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies of auth methods, replaceable in tests.
 *
 * @param clock checks the validity period of tokens
 * @param timers enforce request timeouts
 * @param proxies the proxy settings for requests to identity providers
 * @param cas the CAs to trust when a method's Config names none
 */
public record MethodTools(Clock clock, Timers timers, ProxySettings proxies, SystemCas cas) {

    /** Trusts the CAs that this process's environment selects. */
    public MethodTools(Clock clock, Timers timers, ProxySettings proxies) {
        this(clock, timers, proxies, SystemCas.of(System.getenv()));
    }

    MethodTools withHttpsProxyOnly() {
        return new MethodTools(clock, timers, proxies.httpsOnly(), cas);
    }

    /**
     * @param trusted the CAs to trust; {@code null} for {@link #cas} and those of the JDK
     */
    WebClient client(@Nullable List<X509Certificate> trusted) {
        return new WebClient(timers, proxies, SharedTls.trusting(trusted, cas));
    }
}
