package dev.praetor.server.auth.method;

import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.base.tls.SystemAuthorities;

/**
 * What auth methods work with and a test replaces.
 *
 * @param clock tells whether a token is valid yet and still
 * @param timers end requests to servers that do not answer
 * @param proxies which requests for keys and to Kubernetes go through a proxy; those to AWS never do
 * @param authorities the CAs to trust when a method's Config names none
 */
public record MethodTools(Clock clock, Timers timers, ProxySettings proxies, SystemAuthorities authorities) {

    /** Trusts the CAs that this process's environment selects. */
    public MethodTools(Clock clock, Timers timers, ProxySettings proxies) {
        this(clock, timers, proxies, SystemAuthorities.of(System.getenv()));
    }

    MethodTools withoutProxies() {
        return new MethodTools(clock, timers, ProxySettings.NONE, authorities);
    }
}
