package dev.praetor.agent.telemetry;

import dev.praetor.base.text.Excerpt;
import dev.praetor.base.text.RedactedUrl;
import java.util.List;

/** Formats a request URL for logging, with tokens redacted and the length limited. */
final class LoggedUrl {

    /** The maximum length of a URL or error in a log line, in characters. */
    static final int MAX_LENGTH = 8192;

    private static final String HIDDEN = "<hidden>";

    /** Legacy ACL endpoints, whose path ends with a secret. */
    private static final List<String> SECRET_PATHS = List.of("/v1/acl/info/", "/v1/acl/clone/", "/v1/acl/destroy/");

    private LoggedUrl() {}

    static String of(String escapedPath, String query) {
        String path = path(escapedPath);
        return Excerpt.of(query.isEmpty() ? path : path + "?" + RedactedUrl.query(query, HIDDEN), MAX_LENGTH);
    }

    private static String path(String escapedPath) {
        for (String prefix : SECRET_PATHS) {
            if (escapedPath.startsWith(prefix) && escapedPath.length() > prefix.length()) {
                return prefix + HIDDEN;
            }
        }
        return escapedPath;
    }
}
