package dev.praetor.agent.http.handler.intention;

import dev.praetor.agent.http.HttpError;
import dev.praetor.base.go.GoQuote;

/**
 * A service named in a parameter as {@code name}, {@code namespace/name} or {@code partition/namespace/name}. The
 * partition may be replaced by {@code peer:} and a peer name.
 *
 * @param peer empty for this cluster
 */
record NamedService(String peer, String partition, String namespace, String name) {

    private static final String PEER = "peer:";

    /**
     * Parses a service name.
     *
     * @param place the parameter name, for error messages
     * @param mayBeElsewhere whether a peer is allowed
     * @throws HttpError 500 if the name is invalid
     */
    static NamedService of(String place, String text, boolean mayBeElsewhere) {
        boolean elsewhere = text.startsWith(PEER);
        if (elsewhere && !mayBeElsewhere) {
            throw invalid(place, text, "cannot specify a peer here");
        }
        String[] parts = text.split("/", -1);
        if (parts.length > 3) {
            throw invalid(place, text, "input can contain at most two '/'");
        }
        if (elsewhere && parts.length == 1) {
            throw invalid(place, text, "need to specify the service name as well");
        }
        String name = parts[parts.length - 1];
        if (elsewhere) {
            return new NamedService(parts[0].substring(PEER.length()), "", parts.length == 3 ? parts[1] : "", name);
        }
        return new NamedService(
                "", parts.length == 3 ? parts[0] : "", parts.length == 1 ? "" : parts[parts.length - 2], name);
    }

    private static HttpError invalid(String place, String text, String reason) {
        return new HttpError(500, place + " " + GoQuote.quote(text) + " is invalid: " + reason);
    }
}
