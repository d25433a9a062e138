package dev.praetor.check;

import dev.praetor.base.http.Connector;
import dev.praetor.base.http.WebConnection;
import dev.praetor.base.http.WebRequest;
import dev.praetor.base.socket.Deadline;
import java.io.IOException;
import java.util.Set;
import javax.net.ssl.SSLException;

/**
 * Sends the requests of one call, each on a new connection. Like Go, it lets an HTTPS server choose HTTP/2.
 *
 * @param prefixBytes the number of leading body bytes to keep
 */
record CheckHttpClient(Dialer dialer, HttpCaller.Call call, int prefixBytes, Deadline deadline) {

    private static final Set<String> REPEATABLE = Set.of("GET", "HEAD");

    /** The time ran out after the headers. */
    static final class IncompleteBodyException extends IOException {
        private static final long serialVersionUID = 1;
    }

    /**
     * Fails if the time runs out before the declared body has arrived, because the application is then stuck. A body
     * that is still flowing may be an endless stream. Shell scripts often declare a wrong length before they close, or
     * declare none and wait for the client to close.
     */
    CheckHttpResponse fetch(WebRequest request) throws IOException {
        CheckHttpResponse response = send(request);
        if (response.cutShort() && deadline.isExpired()) {
            throw new IncompleteBodyException();
        }
        return response;
    }

    /**
     * Repeats a read over HTTP/1.1 if HTTP/2 fails. HTTP/1.1 allows far larger headers, because those can be skipped as
     * they arrive, whereas HTTP/2 decodes them in memory.
     */
    private CheckHttpResponse send(WebRequest request) throws IOException {
        WebConnection connection = open(request, "http/1.1", "h2");
        try {
            return CheckHttpResponse.fetch(connection, request, call.outputMaximum(), prefixBytes);
        } catch (IOException failure) {
            if (connection.http2() == null
                    || !REPEATABLE.contains(request.method())
                    || failure instanceof SSLException
                    || deadline.isExpired()) {
                throw failure;
            }
            try {
                return CheckHttpResponse.fetch(open(request), request, call.outputMaximum(), prefixBytes);
            } catch (IOException again) {
                failure.addSuppressed(again);
                throw failure;
            }
        }
    }

    private WebConnection open(WebRequest request, String... protocols) throws IOException {
        Connector.Tls tls = (socket, host, isProxy) -> isProxy
                ? dialer.secure(socket, host, false, deadline)
                : dialer.secure(
                        socket,
                        call.tlsServerName().isEmpty() ? host : call.tlsServerName(),
                        call.tlsSkipVerify(),
                        deadline,
                        protocols);
        return new Connector(dialer.proxies(), tls, dialer.filter()).open(request.url(), deadline);
    }
}
