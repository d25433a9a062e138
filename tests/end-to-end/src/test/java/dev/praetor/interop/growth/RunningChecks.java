package dev.praetor.interop.growth;

import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Keeps probes and heartbeats with full-size outputs running on a server, so that their memory is part of a test. */
final class RunningChecks implements AutoCloseable {

    /** Takes two bytes per character in memory. */
    static final String OUTPUT = "✓" + ".".repeat(4000);

    private static final int CHECKS_PER_KIND = 10;

    private final SmallServer server;
    private final HttpServer target;
    private final BeatingAgent agent;
    private final ScheduledExecutorService heart = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger probes = new AtomicInteger();
    private final AtomicInteger heartbeats = new AtomicInteger();

    RunningChecks(SmallServer server) {
        this.server = server;
        agent = new BeatingAgent(server);
        try {
            target = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        target.createContext("/", exchange -> {
            byte[] body = (probes.incrementAndGet() + OUTPUT).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        target.start();
        for (int number = 0; number < CHECKS_PER_KIND; number++) {
            server.put("/v1/agent/service/register", """
                {"ID": "running%1$d", "Name": "running", "Address": "127.0.0.1", "Checks": [
                  {"CheckID": "beating%1$d", "TTL": "1h", "Status": "passing"},
                  {"HTTP": "%2$s", "Interval": "1s", "Header": {"X-Tag": [%3$s""]}}]}
                """.formatted(number, url(), "\"a\",".repeat(100 * number)));
        }
        server.put("/v1/catalog/register", """
            {"Node": "external", "Address": "127.0.0.1", "NodeMeta": {"external-node": "true"},
             "Check": {"CheckID": "probed", "Name": "probed", "Definition": {"HTTP": "%s", "Interval": "1s"}}}
            """.formatted(url()));
        var _ = heart.scheduleWithFixedDelay(this::beat, 0, 100, TimeUnit.MILLISECONDS);
    }

    private String url() {
        return "http://127.0.0.1:" + target.getAddress().getPort() + "/";
    }

    private void beat() {
        int count = heartbeats.get();
        try {
            server.put(
                    "/v1/agent/check/update/beating" + count % CHECKS_PER_KIND,
                    "{\"Status\": \"passing\", \"Output\": \"" + count + OUTPUT + "\"}");
            heartbeats.incrementAndGet();
        } catch (RuntimeException | AssertionError restarting) {
            // The server is being restored or restarted. If it stays unavailable, awaitProgress fails.
        }
    }

    /** Waits until the server has accepted another heartbeat and sent another probe, and its agent without gossip is alive. */
    void awaitProgress() {
        int probesBefore = probes.get();
        int heartbeatsBefore = heartbeats.get();
        await("a probe").atMost(SmallServer.TIMEOUT).until(() -> probes.get() > probesBefore);
        await("a heartbeat").atMost(SmallServer.TIMEOUT).until(() -> heartbeats.get() > heartbeatsBefore);
        agent.awaitAlive();
    }

    @Override
    public void close() {
        heart.shutdownNow();
        target.stop(0);
        agent.close();
    }
}
