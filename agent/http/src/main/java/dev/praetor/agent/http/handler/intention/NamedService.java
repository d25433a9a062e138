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
     * @param parameter the parameter name, for error messages
     * @param allowPeer whether a peer is allowed
     * @throws HttpError 500 if the name is invalid
     */
    static NamedService of(String parameter, String text, boolean allowPeer) {
        boolean hasPeer = text.startsWith(PEER);
        if (hasPeer && !allowPeer) {
            throw invalid(parameter, text, "cannot specify a peer here");
        }
        String[] parts = text.split("/", -1);
        if (parts.length > 3) {
            throw invalid(parameter, text, "input can contain at most two '/'");
        }
        if (hasPeer && parts.length == 1) {
            throw invalid(parameter, text, "need to specify the service name as well");
        }
        String name = parts[parts.length - 1];
        if (hasPeer) {
            return new NamedService(parts[0].substring(PEER.length()), "", parts.length == 3 ? parts[1] : "", name);
        }
        return new NamedService(
                "", parts.length == 3 ? parts[0] : "", parts.length == 1 ? "" : parts[parts.length - 2], name);
    }

    private static HttpError invalid(String parameter, String text, String reason) {
        return new HttpError(500, parameter + " " + GoQuote.quote(text) + " is invalid: " + reason);
    }
}
