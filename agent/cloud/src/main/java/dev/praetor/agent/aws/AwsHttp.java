package dev.praetor.agent.aws;

import dev.praetor.base.DeferredSetup;
import dev.praetor.base.go.GoHosts;
import dev.praetor.base.proxy.ProxyAddress;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.tls.ServerTrust;
import dev.praetor.base.tls.SystemCas;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.utils.AttributeMap;

/** The SDK's HTTP client. It has no threads, trusts the operating system's CAs and honors the proxy variables. */
public final class AwsHttp implements SdkHttpService, SdkHttpClient.Builder<AwsHttp> {

    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
    private static final int READ_TIMEOUT_MILLIS = 30_000;

    /** Makes this the client of the whole SDK, including the STS clients that its credential chain creates. */
    static void install() {
        // The SDK fetches container and instance credentials with the JDK's default settings, without this client.
        DeferredSetup.complete();
        System.setProperty(SdkSystemSetting.SYNC_HTTP_SERVICE_IMPL.property(), AwsHttp.class.getName());
        // By default, the JDK does not send a proxy's password with CONNECT.
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    @Override
    public AwsHttp createHttpClientBuilder() {
        return this;
    }

    @Override
    public SdkHttpClient buildWithDefaults(AttributeMap ignored) {
        try {
            return create();
        } catch (IOException failure) {
            throw SdkClientException.create(failure.getMessage(), failure);
        }
    }

    /**
     * Parses a custom endpoint, replacing a wildcard address with loopback as {@code Dial.destination} does. The
     * signature covers the host, so it cannot be replaced when connecting.
     */
    public static URI endpoint(String url) {
        return URI.create(url.replaceFirst("(?<=://)0\\.0\\.0\\.0(?=[:/]|$)", "127.0.0.1")
                .replaceFirst("(?<=://)\\[::]", "[::1]"));
    }

    static SdkHttpClient create() throws IOException {
        SSLSocketFactory tls;
        try {
            tls = TlsContexts.with(
                            null, ServerTrust.of(SystemCas.of(System.getenv()).load()))
                    .getSocketFactory();
        } catch (TlsException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
        ProxySettings proxies = ProxySettings.of(System.getenv());
        return UrlConnectionHttpClient.create(uri -> {
            try {
                HttpURLConnection connection = open(uri.toURL(), proxies);
                connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
                connection.setReadTimeout(READ_TIMEOUT_MILLIS);
                if (connection instanceof HttpsURLConnection secure) {
                    secure.setSSLSocketFactory(tls);
                }
                return connection;
            } catch (IOException failure) {
                throw SdkClientException.create(failure.getMessage(), failure);
            }
        });
    }

    private static HttpURLConnection open(URL url, ProxySettings proxies) throws IOException {
        boolean secure = url.getProtocol().equals("https");
        ProxyAddress proxy = proxies.proxyFor(
                secure,
                url.getHost().replaceAll("[\\[\\]]", ""),
                url.getPort() < 0 ? url.getDefaultPort() : url.getPort());
        if (proxy == null) {
            return (HttpURLConnection) url.openConnection();
        }
        boolean socks = proxy.scheme().equals("socks5") && proxy.credentials().isEmpty();
        if (!socks && !proxy.scheme().equals("http")) {
            throw new IOException("cannot use the proxy " + proxy
                    + " for AWS; use an http proxy or a socks5 proxy without a password, or add " + url.getHost()
                    + " to NO_PROXY");
        }
        HttpURLConnection connection = (HttpURLConnection) url.openConnection(
                new Proxy(socks ? Proxy.Type.SOCKS : Proxy.Type.HTTP, GoHosts.lookup(proxy.host(), proxy.port())));
        if (proxy.credentials().isEmpty()) {
            return connection;
        }
        if (secure) {
            connection.setAuthenticator(tunnelLogin(proxy));
        } else {
            connection.setRequestProperty("Proxy-Authorization", proxy.authorization());
        }
        return connection;
    }

    private static Authenticator tunnelLogin(ProxyAddress proxy) {
        String[] login = proxy.credentials().split(":", 2);
        return new Authenticator() {
            @Override
            protected @Nullable PasswordAuthentication getPasswordAuthentication() {
                return getRequestorType() == RequestorType.PROXY
                        ? new PasswordAuthentication(login[0], login[1].toCharArray())
                        : null;
            }
        };
    }
}
