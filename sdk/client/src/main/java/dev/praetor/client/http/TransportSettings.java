package dev.praetor.client.http;

import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The settings that apply to every connection.
 *
 * @param tls null for the JVM's CAs and no client certificate
 * @param verifiesHost false if {@code tls} checks another name than the address's host, or none
 * @param authorization the value of the {@code Authorization} header, or empty for none
 */
public record TransportSettings(@Nullable SSLContext tls, boolean verifiesHost, String authorization) {
    public static final TransportSettings DEFAULT = new TransportSettings(null, true, "");

    /** Returns the headers that authenticate a request. */
    Map<String, String> headers(String token) {
        Map<String, String> headers = new HashMap<>(Map.of("X-Consul-Token", token, "Authorization", authorization));
        headers.values().removeIf(String::isEmpty);
        return headers;
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "transport settings";
    }
}
