package dev.praetor.bench.load;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import javax.net.ssl.SSLContext;

/** A blocking HTTP client on a single connection. Not thread-safe. */
public final class SimpleClient implements Closeable {

    private final Socket socket;
    private final ResponseParser parser;
    private final byte[] buffer = new byte[64 * 1024];

    /** Opens a connection with no timeout. */
    public SimpleClient(InetSocketAddress address) throws IOException {
        this(address, Duration.ZERO);
    }

    /** Opens a connection with a connect and read timeout. Zero means no timeout. */
    public SimpleClient(InetSocketAddress address, Duration timeout) throws IOException {
        this(new Socket(), address, timeout, true);
    }

    /** Opens a connection that discards the bodies of successful responses. */
    public static SimpleClient discarding(InetSocketAddress address, Duration timeout) throws IOException {
        return new SimpleClient(new Socket(), address, timeout, false);
    }

    /** Opens an HTTPS connection. It verifies the certificate, but not the host name. */
    public static SimpleClient overTls(SSLContext context, InetSocketAddress address, Duration timeout)
            throws IOException {
        return new SimpleClient(context.getSocketFactory().createSocket(), address, timeout, true);
    }

    private SimpleClient(Socket socket, InetSocketAddress address, Duration timeout, boolean keepBody)
            throws IOException {
        this.socket = socket;
        parser = new ResponseParser(keepBody);
        socket.setTcpNoDelay(true);
        socket.connect(address, (int) timeout.toMillis());
        socket.setSoTimeout((int) timeout.toMillis());
    }

    /** A response: its status, X-Consul-Index (0 when absent) and body. */
    public record Result(int status, long index, String body) {

        /** Returns this response if its status is 200, and throws otherwise. */
        public Result requireOk() throws RequestRejectedException {
            if (status != 200) {
                throw new RequestRejectedException(status, body);
            }
            return this;
        }
    }

    /** Sends a request and returns the response, regardless of its status. */
    public Result call(byte[] request) throws IOException {
        send(request);
        return receive();
    }

    /** Sends a request without waiting for its response. */
    public void send(byte[] request) throws IOException {
        socket.getOutputStream().write(request);
    }

    /** Waits for the response to the request that was sent last. */
    public Result receive() throws IOException {
        while (true) {
            int count = socket.getInputStream().read(buffer);
            if (count < 0) {
                throw new EOFException("the server closed the connection");
            }
            if (parser.read(ByteBuffer.wrap(buffer, 0, count))) {
                return new Result(parser.status(), parser.index(), parser.body());
            }
        }
    }

    /**
     * Like {@link #call}, for requests that must succeed.
     *
     * @throws RequestRejectedException if the status is not 200
     */
    public Result mustCall(byte[] request) throws IOException {
        return call(request).requireOk();
    }

    /** Sends a request that must succeed and returns the response body. */
    public byte[] download(byte[] request) throws IOException {
        mustCall(request);
        return parser.bodyBytes();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
