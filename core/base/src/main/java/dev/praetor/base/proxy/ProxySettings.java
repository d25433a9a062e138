package dev.praetor.base.proxy;

import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Selects the proxy for a request: {@code HTTP_PROXY} for {@code http} URLs and {@code HTTPS_PROXY} for {@code https}
 * URLs, unless {@code NO_PROXY} matches the host. The lowercase variables apply if the uppercase ones are unset.
 * Requests to this machine never use a proxy. Immutable.
 */
public final class ProxySettings {

    /** No proxy for any request. */
    public static final ProxySettings NONE = of(Map.of());

    private final @Nullable ProxyAddress http;
    private final @Nullable ProxyAddress https;
    private final NoProxyList exemptions;
    private final boolean inCgiScript;

    private ProxySettings(
            @Nullable ProxyAddress http, @Nullable ProxyAddress https, NoProxyList exemptions, boolean inCgiScript) {
        this.http = http;
        this.https = https;
        this.exemptions = exemptions;
        this.inCgiScript = inCgiScript;
    }

    /** Reads the settings from environment variables. An invalid proxy address is ignored. */
    public static ProxySettings of(Map<String, String> environment) {
        return new ProxySettings(
                ProxyAddress.parse(variable(environment, "HTTP_PROXY")),
                ProxyAddress.parse(variable(environment, "HTTPS_PROXY")),
                NoProxyList.parse(variable(environment, "NO_PROXY")),
                !environment.getOrDefault("REQUEST_METHOD", "").isEmpty());
    }

    /** Returns these settings without a proxy for {@code http} URLs. */
    public ProxySettings httpsOnly() {
        return new ProxySettings(null, https, exemptions, inCgiScript);
    }

    private static String variable(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "").strip();
        return value.isEmpty()
                ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "").strip()
                : value;
    }

    /**
     * Returns the proxy for a request, or {@code null} for a direct connection.
     *
     * @param secure whether the URL's scheme is {@code https}
     * @param host a name or IP address, without brackets
     * @throws ProxyException in a CGI script, where {@code HTTP_PROXY} may come from a client's {@code Proxy} header
     */
    public @Nullable ProxyAddress proxyFor(boolean secure, String host, int port) throws ProxyException {
        ProxyAddress proxy = secure ? https : http;
        if (proxy == null) {
            return null;
        }
        if (!secure && inCgiScript) {
            throw new ProxyException(
                    "refusing to use HTTP_PROXY value in CGI environment; see golang.org/s/cgihttpproxy");
        }
        return exemptions.contains(host, port) ? null : proxy;
    }
}
