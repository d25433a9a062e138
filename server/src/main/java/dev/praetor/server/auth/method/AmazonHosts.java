package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import java.util.regex.Pattern;

/**
 * The servers of AWS that a signed request may be for, where the Config of a method names none. Whoever logs in chooses among them and cannot send this server
 * anywhere else. Pure.
 */
final class AmazonHosts {

    private static final Pattern HOST = Pattern.compile("[a-z0-9-]+(?:\\.[a-z0-9-]+)?\\.amazonaws\\.com(?:\\.cn)?");

    private AmazonHosts() {}

    /**
     * Where a request goes to.
     *
     * @param signed the address that it was signed for
     * @param service {@code sts} or {@code iam}
     * @throws MethodException when that is no server of the service, reached over TLS
     */
    static Url endpoint(Url signed, String service) throws MethodException {
        String host = signed.host();
        boolean amazons = signed.isSecure()
                && signed.port() == 443
                && (host.startsWith(service + ".") || host.startsWith(service + "-fips."))
                && HOST.matcher(host).matches();
        if (!amazons) {
            throw new MethodException(
                    "invalid request URL " + GoQuote.quote(signed.scheme() + "://" + signed.authority())
                            + ": it is not for the service " + service + " of AWS");
        }
        return new Url(signed.scheme(), "", signed.authority(), "", "");
    }
}
