package dev.praetor.agent.telemetry;

import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.PathSecrets;
import dev.praetor.agent.http.Request;
import dev.praetor.base.text.Excerpt;

/** Formats a request URL for logging, with tokens redacted and the length limited. */
final class LoggedUrl {

    /** The maximum length of a URL or error in a log line, in characters. */
    private static final int MAX_LENGTH = 8192;

    private static final String HIDDEN = "<hidden>";
    private static final PathSecrets PATH_SECRETS = new PathSecrets(HIDDEN);

    private LoggedUrl() {}

    static String of(Request request, String route, String escapedPath, String query) {
        String token = token(request);
        String path = PATH_SECRETS.shortenId(PATH_SECRETS.path(escapedPath, request.path(), route, token), route);
        return Excerpt.of(query.isEmpty() ? path : path + "?" + PATH_SECRETS.query(query, token), MAX_LENGTH);
    }

    /** Formats the request's error, which may quote the URL. */
    static String error(Request request, String error) {
        return Excerpt.of(PATH_SECRETS.hideToken(error, token(request)), MAX_LENGTH);
    }

    private static String token(Request request) {
        return CommonParameters.suppliedToken(request.parameters(), request::header);
    }
}
