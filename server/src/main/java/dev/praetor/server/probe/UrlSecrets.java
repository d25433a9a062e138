package dev.praetor.server.probe;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.http.Url;
import dev.praetor.base.text.RedactedUrl;
import java.util.List;

/** Removes the user and the query of a check's URL from its output, which readers of the catalog can see. Pure. */
final class UrlSecrets {

    private UrlSecrets() {}

    static String removeFrom(String output, String url) {
        if (url.indexOf('?') < 0 && url.indexOf('@') < 0) {
            return output;
        }
        String shown = RedactedUrl.of(url);
        String cleaned = output;
        for (String form : List.of(shown, Url.escapeUnsafe(shown), url)) {
            String quoted = GoQuote.quote(form);
            cleaned = remove(remove(cleaned, form), quoted.substring(1, quoted.length() - 1));
        }
        return cleaned;
    }

    private static String remove(String output, String url) {
        int query = url.indexOf('?');
        String cleaned = query < 0 ? output : output.replace(url.substring(query), "");
        int authority = url.indexOf("//");
        int at = url.lastIndexOf('@', query < 0 ? url.length() : query);
        boolean hasUser = authority >= 0 && at > authority && url.lastIndexOf('/', at) == authority + 1;
        return hasUser ? cleaned.replace(url.substring(authority, at + 1), "//") : cleaned;
    }
}
