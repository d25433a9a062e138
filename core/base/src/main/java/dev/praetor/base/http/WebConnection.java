package dev.praetor.base.http;

import dev.praetor.base.proxy.ProxyAddress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A connection for one request at a time. Closing the deadline that it was opened with closes it. Not thread-safe. */
public final class WebConnection {

    private static final int UPLOAD_CHUNK = 64 << 10;
    private static final byte[] LINE_END = {'\r', '\n'};

    private final InputStream in;
    private final OutputStream out;
    private final @Nullable ProxyAddress forwardingProxy;
    private final boolean http2;
    private @Nullable IOException writeFailure;

    /** The streams of a connection on which the caller speaks HTTP/2. */
    public record Streams(InputStream in, OutputStream out) {}

    WebConnection(InputStream in, OutputStream out, @Nullable ProxyAddress forwardingProxy, boolean http2) {
        this.in = in;
        this.out = out;
        this.forwardingProxy = forwardingProxy;
        this.http2 = http2;
    }

    /**
     * Returns the streams if the caller's {@link Connector.Tls} offered HTTP/2 and the server chose it, otherwise null. The
     * other methods speak only HTTP/1.
     */
    public @Nullable Streams http2() {
        return http2 ? streams() : null;
    }

    /** Returns the streams, for a caller that knows that the server speaks HTTP/2. */
    public Streams streams() {
        return new Streams(in, out);
    }

    public OpenResponse send(WebRequest request, ResponseLimits limits) throws IOException {
        write(request.encodeHead(forwardingProxy, false, true), request.body());
        return response(limits);
    }

    /** Like {@link #send}, but does not ask the server to close the connection. */
    public OpenResponse sendKeepingOpen(WebRequest request, ResponseLimits limits) throws IOException {
        write(request.encodeHead(forwardingProxy, false, false), request.body());
        return response(limits);
    }

    /** Returns whether another request may follow a response whose body has been read. */
    public boolean isReusableAfter(OpenResponse response) {
        return writeFailure == null && response.keepsConnection();
    }

    /** Sends a stream in place of the request's body, without buffering all of it. */
    public OpenResponse upload(WebRequest request, InputStream body, ResponseLimits limits) throws IOException {
        write(request.encodeHead(forwardingProxy, true, true));
        byte[] chunk = new byte[UPLOAD_CHUNK];
        int count;
        do {
            count = Math.max(0, body.read(chunk));
            write(
                    Integer.toHexString(count).getBytes(StandardCharsets.US_ASCII),
                    LINE_END,
                    Arrays.copyOf(chunk, count),
                    LINE_END);
        } while (count > 0 && writeFailure == null);
        return response(limits);
    }

    /** Joins the parts, so that a small request is one packet. */
    private void write(byte[]... parts) {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            joined.writeBytes(part);
        }
        try {
            joined.writeTo(out);
        } catch (IOException failure) {
            writeFailure = writeFailure == null ? failure : writeFailure;
        }
    }

    /** A server may reject a request before reading all of it. Its response or TLS alert explains a failed write. */
    private OpenResponse response(ResponseLimits limits) throws IOException {
        try {
            return OpenResponse.read(in, limits);
        } catch (SSLException alert) {
            throw writeFailure instanceof SSLException earlier ? earlier : alert;
        } catch (IOException failure) {
            throw writeFailure == null ? failure : writeFailure;
        }
    }
}
