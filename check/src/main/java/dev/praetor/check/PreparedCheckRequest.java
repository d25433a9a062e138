package dev.praetor.check;

import dev.praetor.base.proxy.ProxyAddress;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.socket.HostPort;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A request that is encoded once and reused for every run of a check.
 *
 * @param proxy the proxy, or {@code null} for a direct connection
 * @param bytes the encoded request; must not be modified
 */
record PreparedCheckRequest(
        CheckHttpRequest request,
        HttpTarget target,
        @Nullable ProxyAddress proxy,
        byte[] bytes) {

    /**
     * @throws IOException with Go's message, if the URL is invalid
     */
    static PreparedCheckRequest of(CheckHttpRequest request, ProxySettings proxies) throws IOException {
        HttpTarget target = HttpTarget.of(request.url());
        HostPort address = target.address();
        ProxyAddress proxy = proxies.proxyFor(target.secure(), address.host(), address.port());
        boolean forwarded = proxy != null && !target.secure() && !proxy.scheme().equals("socks5");
        return new PreparedCheckRequest(request, target, proxy, request.encode(target, forwarded ? proxy : null));
    }
}
