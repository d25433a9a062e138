package dev.praetor.bench.load;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;

/**
 * An HTTP server for health checks, with one path per instance. A dead instance accepts the connection and never
 * responds, so a check fails only by timing out. Thread-safe.
 */
public final class CheckedServices implements Closeable {

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final LongAdder checkCount = new LongAdder();
    private volatile String dead = "";

    public CheckedServices() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1000);
        server.setExecutor(threads);
        server.createContext("/", this::respond);
        server.start();
    }

    /** Returns the health check URL of an instance. */
    public String url(int instance) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path(instance);
    }

    /** Returns the number of check requests received so far, across all instances. */
    public long checkCount() {
        return checkCount.sum();
    }

    /** Makes the instance stop responding. */
    public void kill(int instance) {
        dead = path(instance);
    }

    private static String path(int instance) {
        return "/instance/" + instance;
    }

    private void respond(HttpExchange exchange) throws IOException {
        checkCount.increment();
        if (exchange.getRequestURI().getPath().equals(dead)) {
            awaitClose();
        }
        exchange.sendResponseHeaders(200, 2);
        try (exchange) {
            exchange.getResponseBody().write(new byte[] {'o', 'k'});
        }
    }

    private void awaitClose() {
        try {
            closed.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed.countDown();
        server.stop(0);
        threads.shutdownNow();
    }
}
