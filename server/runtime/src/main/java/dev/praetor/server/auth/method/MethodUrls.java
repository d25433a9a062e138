package dev.praetor.server.auth.method;

import dev.praetor.base.http.Url;
import java.net.MalformedURLException;

/** Parses the URLs in an auth method's configuration and credentials. */
final class MethodUrls {

    private MethodUrls() {}

    static Url parse(String text) throws MethodException {
        try {
            return Url.parse(text);
        } catch (MalformedURLException invalid) {
            throw new MethodException(String.valueOf(invalid.getMessage()));
        }
    }
}
