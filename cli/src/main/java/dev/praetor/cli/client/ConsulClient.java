package dev.praetor.cli.client;

import dev.praetor.base.tls.TlsFailure;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** An HTTP client for the agent's API. Opens one connection per request. */
public final class ConsulClient {

    static final String TOKEN_HEADER = "X-Consul-Token: ";

    private static final int MAX_REDIRECTS = 10;
    private static final int UPLOAD_CHUNK = 64 << 10;
    private static final byte[] LINE_END = {'\r', '\n'};
    private static final byte[] LAST_CHUNK = {'0', '\r', '\n', '\r', '\n'};

    private final Route route;
    private final Address address;
    private final List<String> headers;

    ConsulClient(Route route, List<String> headers) {
        this.route = route;
        this.address = route.address();
        this.headers = headers;
    }

    /** Whether ACLs hid some results, or might have: an agent does not tell callers that have no token. */
    public boolean mayBeFilteredByAcls(AgentResponse response) {
        boolean anonymous = headers.stream().noneMatch(header -> header.startsWith(TOKEN_HEADER));
        return response.isFilteredByAcls()
                || (anonymous && "deny".equals(response.headers().get("x-consul-default-acl-policy")));
    }

    public AgentResponse get(Target target) throws ClientException {
        return send("GET", target, new byte[0], null);
    }

    /** Streams a successful response to {@code sink}, flushing after each chunk. The returned body is then empty. */
    public AgentResponse get(Target target, OutputStream sink) throws ClientException {
        return send("GET", target, new byte[0], sink);
    }

    public AgentResponse put(Target target, byte[] body) throws ClientException {
        return send("PUT", target, body, null);
    }

    /** Streams the request body without buffering all of it. */
    public AgentResponse put(Target target, InputStream body) throws ClientException {
        String path = address.pathPrefix() + target;
        try {
            return upload(path, body);
        } catch (ClientException | IOException e) {
            throw new ClientException(errorMessage("PUT", path, describe(e)));
        }
    }

    private AgentResponse upload(String path, InputStream body) throws ClientException, IOException {
        byte[] head = (head("PUT", path) + "Transfer-Encoding: chunked\r\n\r\n").getBytes(StandardCharsets.UTF_8);
        byte[] chunk = new byte[UPLOAD_CHUNK];
        int count = body.read(chunk);
        try (Connection connection = route.open()) {
            IOException writeFailure = null;
            try {
                OutputStream out = new BufferedOutputStream(connection.out(), UPLOAD_CHUNK);
                out.write(head);
                while (count > 0) {
                    out.write((Integer.toHexString(count) + "\r\n").getBytes(StandardCharsets.US_ASCII));
                    out.write(chunk, 0, count);
                    out.write(LINE_END);
                    count = body.read(chunk);
                }
                out.write(LAST_CHUNK);
                out.flush();
            } catch (IOException e) {
                writeFailure = e;
            }
            try {
                return AgentResponse.read(connection.in(), null);
            } catch (IOException e) {
                throw writeFailure == null ? e : writeFailure;
            }
        }
    }

    public AgentResponse delete(Target target) throws ClientException {
        return send("DELETE", target, new byte[0], null);
    }

    /** Sends a request with any method, such as {@code POST}, or {@code DELETE} with a body. */
    public AgentResponse send(String method, Target target, byte[] body) throws ClientException {
        return send(method, target, body, null);
    }

    private AgentResponse send(String method, Target target, byte[] body, @Nullable OutputStream sink)
            throws ClientException {
        String path = address.pathPrefix() + target;
        try {
            return followRedirects(method, path, body, sink);
        } catch (ClientException | IOException e) {
            throw new ClientException(errorMessage(method, path, describe(e)));
        }
    }

    /**
     * Follows redirects within the agent, which it sends for keys with empty or dot segments ({@code a//b} becomes
     * {@code a/b}).
     */
    private AgentResponse followRedirects(String method, String path, byte[] body, @Nullable OutputStream sink)
            throws ClientException, IOException {
        String currentMethod = method;
        String currentPath = path;
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            AgentResponse response = exchange(currentMethod, currentPath, body, sink);
            String location = response.headers().getOrDefault("location", "");
            if (!location.startsWith("/") || location.startsWith("//")) {
                return response;
            }
            switch (response.status()) {
                case 307, 308 -> {}
                case 301, 302, 303 -> currentMethod = "GET";
                default -> {
                    return response;
                }
            }
            currentPath = location;
        }
        throw new ClientException("stopped after " + MAX_REDIRECTS + " redirects");
    }

    private String describe(Exception failure) {
        if (failure instanceof SSLException rejected) {
            return TlsFailure.describeHttp(rejected);
        }
        // In TLS 1.3, the client's handshake succeeds even if the server has stopped waiting for it.
        boolean closed = route.isSecure() && (failure instanceof EOFException || failure instanceof SocketException);
        return failure.getMessage() + (closed ? ": the server closed the connection" + ClientTls.TIMEOUT_ADVICE : "");
    }

    private String errorMessage(String method, String path, String cause) {
        String verb = method.charAt(0) + method.substring(1).toLowerCase(Locale.ROOT);
        return verb + " \"" + address.origin() + path + "\": " + cause;
    }

    /** Builds the request line and all headers except those that describe the body. */
    private StringBuilder head(String method, String path) throws ClientException {
        StringBuilder head = new StringBuilder(256);
        head.append(method)
                .append(' ')
                .append(route.requestTarget(path))
                .append(" HTTP/1.1\r\nHost: ")
                .append(address.authority());
        head.append("\r\nUser-Agent: praetor\r\nConnection: close\r\n").append(route.proxyHeader());
        for (String header : headers) {
            head.append(header).append("\r\n");
        }
        return head;
    }

    private AgentResponse exchange(String method, String path, byte[] body, @Nullable OutputStream sink)
            throws ClientException, IOException {
        StringBuilder head = head(method, path);
        if (!method.equals("GET")) {
            head.append("Content-Type: application/json\r\nContent-Length: ")
                    .append(body.length)
                    .append("\r\n");
        }
        head.append("\r\n");
        byte[] headBytes = head.toString().getBytes(StandardCharsets.UTF_8);
        byte[] request = new byte[headBytes.length + (method.equals("GET") ? 0 : body.length)];
        System.arraycopy(headBytes, 0, request, 0, headBytes.length);
        System.arraycopy(body, 0, request, headBytes.length, request.length - headBytes.length);
        try (Connection connection = route.open()) {
            IOException writeFailure = null;
            try {
                connection.out().write(request);
                connection.out().flush();
            } catch (IOException e) {
                // The agent may have rejected the request before reading all of it. Prefer its response, if there is
                // one.
                writeFailure = e;
            }
            try {
                return AgentResponse.read(connection.in(), sink);
            } catch (IOException e) {
                throw writeFailure instanceof SSLException rejected ? rejected : e;
            }
        }
    }
}
