package dev.praetor.check;

import dev.praetor.base.http.Connector;
import dev.praetor.base.http.Url;
import dev.praetor.base.text.RedactedUrl;
import java.io.IOException;
import java.net.MalformedURLException;

/** How much of an HTTP check's URL its output may show. Pure. */
public enum UrlDisplay {
    /** Everything but passwords and query values, for the checks of agents. */
    REDACTED,

    /**
     * Only the scheme, host and port, for the checks that servers run. The output is assembled from these parts. Removing
     * secrets from a finished output does not work, because any part of a URL can be one, and errors, redirects and error
     * pages quote it in other forms.
     */
    ORIGIN;

    private static final String INVALID = "(invalid)";

    /** Returns the text that stands for a URL, which may be malformed. */
    String of(String url) {
        if (this == REDACTED) {
            return RedactedUrl.of(url);
        }
        try {
            Url parsed = Url.parse(Url.escapeUnsafe(url));
            return isHttp(parsed) ? parsed.origin() : INVALID;
        } catch (MalformedURLException quotesTheUrl) {
            return INVALID;
        }
    }

    /**
     * Describes why a request to a URL failed.
     *
     * @param url the last URL that was parsed, or the check's own
     */
    String reason(IOException failure, String url) {
        // Without "//", the start of "user:password@host" parses as a scheme, which the error would quote.
        return this == ORIGIN && (failure instanceof MalformedURLException || of(url).equals(INVALID))
                ? "the URL or a redirect is not a valid http or https URL"
                : Connector.describe(failure);
    }

    /** Returns whether to show a response's body. Redirects, client errors and responses to a query often repeat the URL. */
    boolean showsBody(String url, int code) {
        boolean aboutTheRequest = code >= 300 && code <= 499 && code != HttpProber.TOO_MANY_REQUESTS;
        return this == REDACTED || !(aboutTheRequest || url.contains("?"));
    }

    private static boolean isHttp(Url url) {
        return (url.isSecure() || url.scheme().equals("http"))
                && !url.authority().isEmpty();
    }
}
