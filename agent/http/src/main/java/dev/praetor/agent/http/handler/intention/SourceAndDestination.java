package dev.praetor.agent.http.handler.intention;

import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import java.util.List;

/** The raw {@code source} and {@code destination} parameters of a request. */
record SourceAndDestination(String source, String destination) {

    /**
     * @throws HttpError 500 unless each appears exactly once
     */
    static SourceAndDestination of(Request request) {
        return new SourceAndDestination(singleValue(request, "source"), singleValue(request, "destination"));
    }

    /** Like {@link #of}, but treats an empty name as missing. */
    static SourceAndDestination ofNonEmpty(Request request) {
        SourceAndDestination pair = of(request);
        if (pair.source.isEmpty() || pair.destination.isEmpty()) {
            throw missing(pair.source.isEmpty() ? "source" : "destination");
        }
        return pair;
    }

    /** Parses the source, which may name a peer only if {@code allowPeer} is set. */
    NamedService source(boolean allowPeer) {
        return NamedService.of("source", source, allowPeer);
    }

    NamedService parsedDestination() {
        return NamedService.of("destination", destination, false);
    }

    private static String singleValue(Request request, String parameter) {
        List<String> values = request.parameters().all(parameter);
        if (values.size() != 1) {
            throw missing(parameter);
        }
        return values.getFirst();
    }

    private static HttpError missing(String parameter) {
        return new HttpError(500, "required query parameter '" + parameter + "' not set");
    }
}
