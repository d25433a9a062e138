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
        return new SourceAndDestination(only(request, "source"), only(request, "destination"));
    }

    /** Like {@link #of}, but treats an empty name as missing. */
    static SourceAndDestination named(Request request) {
        SourceAndDestination ends = of(request);
        if (ends.source.isEmpty() || ends.destination.isEmpty()) {
            throw missing(ends.source.isEmpty() ? "source" : "destination");
        }
        return ends;
    }

    /** Parses the source, which may name a peer only if {@code allowPeer} is set. */
    NamedService source(boolean mayBeElsewhere) {
        return NamedService.of("source", source, mayBeElsewhere);
    }

    NamedService target() {
        return NamedService.of("destination", destination, false);
    }

    private static String only(Request request, String parameter) {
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
