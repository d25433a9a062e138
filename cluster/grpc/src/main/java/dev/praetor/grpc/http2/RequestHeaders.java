package dev.praetor.grpc.http2;

import dev.praetor.base.go.GoQuote;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import io.netty.handler.codec.http.HttpHeaderValidationUtil;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Headers.PseudoHeaderName;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The headers of a request, checked against "gRPC over HTTP2" in the gRPC specification. */
record RequestHeaders(String path, Map<String, String> metadata) {

    /** The largest header list in bytes, as HTTP/2 counts it. */
    static final int MAX_BYTES = 32 * 1024;

    private static final String CONTENT_TYPE = "application/grpc";
    private static final Pattern NAME = Pattern.compile("[-a-z0-9!#$%&'*+.^_`|~]+");
    private static final Pattern TIMEOUT = Pattern.compile("[0-9]{1,8}[HMSmun]");

    /** The estimated size in bytes of a map entry and its two strings, without their characters. */
    private static final int ENTRY = 128;

    /** The reason for rejecting a request, and the HTTP status of the response. */
    record Rejection(int httpStatus, Status status) {}

    /**
     * Returns whether the fields follow HTTP/2's rules. This replaces Netty's check, which also rejects an empty
     * {@code :authority}. Without TLS, consul-dataplane and consul-k8s send one, because they dial {@code consul://}.
     * The order of the fields is not checked, because the decoder has already moved the pseudo-headers to the front.
     */
    static boolean isWellFormed(Http2Headers headers) {
        for (Map.Entry<CharSequence, CharSequence> header : headers) {
            CharSequence name = header.getKey();
            PseudoHeaderName pseudo = PseudoHeaderName.getPseudoHeader(name);
            boolean valid = pseudo != null
                    ? pseudo.isRequestOnly()
                            && headers.getAll(name).size() == 1
                            && (pseudo == PseudoHeaderName.AUTHORITY
                                    || !header.getValue().isEmpty())
                    : NAME.matcher(name).matches()
                            && !HttpHeaderValidationUtil.isConnectionHeader(name, true)
                            && !HttpHeaderValidationUtil.isTeNotTrailers(name, header.getValue());
            if (!valid || HttpHeaderValidationUtil.validateValidHeaderValue(header.getValue()) >= 0) {
                return false;
            }
        }
        return true;
    }

    static RequestHeaders of(Http2Headers headers) {
        Map<String, String> metadata = new HashMap<>();
        headers.forEach(header ->
                metadata.put(header.getKey().toString(), header.getValue().toString()));
        return new RequestHeaders(metadata.getOrDefault(":path", ""), metadata);
    }

    /** Returns why this is not a gRPC request, or {@code null} if it is one. */
    @Nullable
    Rejection rejection() {
        String type = metadata.getOrDefault("content-type", "");
        if (!isGrpc(type.toLowerCase(Locale.ROOT))) {
            return new Rejection(
                    415, new Status(Code.INVALID_ARGUMENT, "invalid gRPC request content-type " + GoQuote.quote(type)));
        }
        String method = metadata.getOrDefault(":method", "");
        if (!method.equals("POST")) {
            return new Rejection(
                    405,
                    new Status(Code.INTERNAL, "invalid gRPC request method " + GoQuote.quote(method) + ": use POST"));
        }
        String timeout = metadata.get("grpc-timeout");
        if (timeout != null && !TIMEOUT.matcher(timeout).matches()) {
            return new Rejection(400, new Status(Code.INTERNAL, "malformed grpc-timeout: " + GoQuote.quote(timeout)));
        }
        return null;
    }

    private static boolean isGrpc(String type) {
        return type.equals(CONTENT_TYPE) || type.startsWith(CONTENT_TYPE + "+") || type.startsWith(CONTENT_TYPE + ";");
    }

    /** Returns the timeout of a valid request in nanoseconds, or {@link Long#MAX_VALUE} if it has none. */
    long timeoutNanos() {
        String timeout = metadata.get("grpc-timeout");
        if (timeout == null) {
            return Long.MAX_VALUE;
        }
        int last = timeout.length() - 1;
        TimeUnit unit = switch (timeout.charAt(last)) {
            case 'H' -> TimeUnit.HOURS;
            case 'M' -> TimeUnit.MINUTES;
            case 'S' -> TimeUnit.SECONDS;
            case 'm' -> TimeUnit.MILLISECONDS;
            case 'u' -> TimeUnit.MICROSECONDS;
            default -> TimeUnit.NANOSECONDS;
        };
        return unit.toNanos(Long.parseLong(timeout, 0, last, 10));
    }

    /** Returns the estimated size in bytes. */
    long size() {
        long size = 0;
        for (Map.Entry<String, String> header : metadata.entrySet()) {
            size += ENTRY + header.getKey().length() + header.getValue().length();
        }
        return size;
    }

    /** Omits the metadata, which may contain a token. */
    @Override
    public String toString() {
        return "RequestHeaders[" + path + "]";
    }
}
