package dev.praetor.cli.client;

import dev.praetor.base.http.Url;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The agent's HTTP address.
 *
 * @param url its path is prepended to every request path
 * @param socketPath the Unix domain socket to connect to instead of the URL's host, or null
 */
record Address(Url url, @Nullable String socketPath) {

    /** Parses {@code -http-addr} or its environment variable, which may list several addresses. */
    static List<Address> parseAll(String text, boolean secure) throws ClientException {
        List<Address> all = new ArrayList<>();
        for (String each : text.split(",", -1)) {
            if (each.isBlank() && !text.isEmpty()) {
                throw new ClientException("the list of addresses has an empty entry; remove the extra comma");
            }
            all.add(parse(each.strip(), secure));
        }
        return all;
    }

    /**
     * Parses one address.
     *
     * @param secure whether to use HTTPS instead of HTTP
     */
    static Address parse(String text, boolean secure) throws ClientException {
        String input = text.isEmpty() ? "127.0.0.1:8500" : text;
        int schemeEnd = input.indexOf("://");
        String scheme = schemeEnd < 0 ? (secure ? "https" : "http") : input.substring(0, schemeEnd);
        String rest = schemeEnd < 0 ? input : input.substring(schemeEnd + 3);
        if (scheme.equals("unix")) {
            return new Address(
                    new Url("http", "", rest.startsWith("/") ? "localhost" : rest, "", ""),
                    rest.isEmpty() ? null : rest);
        }
        if (!scheme.equals("http") && !scheme.equals("https")) {
            throw new ClientException("Unknown protocol scheme: " + scheme);
        }
        if (secure) {
            // CONSUL_HTTP_SSL=true overrides an http:// scheme in the address.
            scheme = "https";
        }
        String prefix = "";
        int slash = rest.indexOf('/');
        if (schemeEnd >= 0 && slash >= 0) {
            prefix = rest.substring(slash);
            rest = rest.substring(0, slash);
        }
        while (prefix.endsWith("/")) {
            prefix = prefix.substring(0, prefix.length() - 1);
        }
        return new Address(new Url(scheme, "", rest, prefix, ""), null);
    }

    /** Returns what identifies a connection for a request to this address, which a redirect may send elsewhere. */
    String key(Url request) {
        return socketPath == null ? request.origin() : socketPath;
    }

    /** Returns the agent's URL with an escaped path and query, which are sent unchanged. */
    Url at(String requestTarget) {
        return new Url(url.scheme(), "", url.authority(), requestTarget, "");
    }
}
