package dev.praetor.bench.load;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * HTTPS clients, each on its own thread, that send requests from construction until they are closed. Only one other
 * thread may call this object's methods.
 */
public final class HttpsLoad implements Closeable {

    private static final byte[] REQUEST = Requests.get("/v1/status/leader");

    private final Https target;
    private final HttpsIdentity identity;
    private final boolean keepAlive;
    private final AtomicLong responses = new AtomicLong();
    private final AtomicReference<IOException> failure = new AtomicReference<>();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final List<Thread> clients = new ArrayList<>();

    /**
     * Starts the clients.
     *
     * @param keepAlive whether each client reuses its connection
     */
    public HttpsLoad(Https target, boolean keepAlive, int count) throws IOException {
        this.target = target;
        this.identity = target.files().client();
        this.keepAlive = keepAlive;
        for (int client = 0; client < count; client++) {
            clients.add(Thread.ofPlatform().name("client-" + client).start(this::runClient));
        }
    }

    /** Returns the number of responses so far. */
    public long responses() {
        return responses.get();
    }

    /**
     * Lets the clients run for the given time.
     *
     * @throws IOException if a client failed
     */
    public void await(Duration time) throws IOException {
        try {
            stopped.await(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        IOException first = failure.get();
        if (first != null) {
            throw new IOException("an HTTPS client failed: " + first.getMessage(), first);
        }
    }

    private void runClient() {
        try {
            while (stopped.getCount() > 0) {
                runConnection(identity.context());
            }
        } catch (IOException e) {
            failure.compareAndSet(null, e);
            stopped.countDown();
        }
    }

    private void runConnection(SSLContext context) throws IOException {
        InetSocketAddress address = target.address();
        try (SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(address.getAddress(), address.getPort())) {
            socket.setTcpNoDelay(true);
            ResponseParser parser = new ResponseParser(false);
            byte[] buffer = new byte[4096];
            do {
                socket.getOutputStream().write(REQUEST);
                int count = socket.getInputStream().read(buffer);
                while (count >= 0 && !parser.read(ByteBuffer.wrap(buffer, 0, count))) {
                    count = socket.getInputStream().read(buffer);
                }
                if (count < 0 || parser.status() != 200) {
                    throw new EOFException("no response, or unexpected status " + parser.status());
                }
                responses.incrementAndGet();
            } while (keepAlive && stopped.getCount() > 0);
        }
    }

    @Override
    public void close() {
        stopped.countDown();
        for (Thread client : clients) {
            try {
                client.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
