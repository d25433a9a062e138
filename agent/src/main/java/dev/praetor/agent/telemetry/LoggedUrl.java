package dev.praetor.agent.telemetry;

import dev.praetor.agent.http.PathSecrets;
import dev.praetor.base.text.Excerpt;
import dev.praetor.base.text.RedactedUrl;

/** Formats a request URL for logging, with tokens redacted and the length limited. */
final class LoggedUrl {

    /** The maximum length of a URL or error in a log line, in characters. */
    static final int MAX_LENGTH = 8192;

    private static final String HIDDEN = "<hidden>";
    private static final PathSecrets PATH_SECRETS = new PathSecrets(HIDDEN);

    private LoggedUrl() {}

    /** Shows the path as it was sent, unless its decoded form contains a secret. */
    static String of(String decodedPath, String route, String escapedPath, String query) {
        String hidden = PATH_SECRETS.hide(decodedPath, route);
        String path = hidden.equals(decodedPath) ? escapedPath : hidden;
        return Excerpt.of(query.isEmpty() ? path : path + "?" + RedactedUrl.query(query, HIDDEN), MAX_LENGTH);
    }
}
