package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.http.Url;
import java.util.regex.Pattern;

/**
 * The AWS hosts that a signed request may target when the auth method configures no endpoint. The client picks one of
 * them and cannot direct this server anywhere else. Pure.
 */
final class AmazonHosts {

    private static final Pattern HOST = Pattern.compile("[a-z0-9-]+(?:\\.[a-z0-9-]+)?\\.amazonaws\\.com(?:\\.cn)?");

    private AmazonHosts() {}

    /**
     * Returns the endpoint for a request.
     *
     * @param signed the URL that the request was signed for
     * @param service {@code sts} or {@code iam}
     * @throws MethodException if the URL is not a TLS endpoint of that service
     */
    static Url endpoint(Url signed, String service) throws MethodException {
        String host = signed.host();
        boolean isAwsEndpoint = signed.isSecure()
                && signed.port() == 443
                && (host.startsWith(service + ".") || host.startsWith(service + "-fips."))
                && HOST.matcher(host).matches();
        if (!isAwsEndpoint) {
            throw new MethodException(
                    "invalid request URL " + GoQuote.quote(signed.scheme() + "://" + signed.authority())
                            + ": not an AWS " + service + " endpoint");
        }
        return new Url(signed.scheme(), "", signed.authority(), "", "");
    }
}
