package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Gauge;
import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.grpc.http2.GrpcObserver;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** The {@code grpc.*} metrics of one side of gRPC connections (metrics.md). Thread-safe. */
public final class GrpcTelemetry implements GrpcObserver {

    private final Metrics metrics;
    private final String prefix;
    private final Label type;
    private final OpenCount connections;
    private final OpenCount streams;

    private GrpcTelemetry(Metrics metrics, String side, String serverType) {
        this.metrics = metrics;
        this.prefix = "grpc." + side + ".";
        this.type = new Label("server_type", serverType);
        this.connections = new OpenCount("connection");
        this.streams = new OpenCount("stream");
    }

    /** For {@code ports.grpc} and {@code ports.grpc_tls}. */
    public static GrpcObserver ofPublicPorts(Metrics metrics) {
        return new GrpcTelemetry(metrics, "server", "external");
    }

    /** For the server RPC port. */
    public static GrpcObserver ofServerPort(Metrics metrics) {
        return new GrpcTelemetry(metrics, "server", "internal");
    }

    /** For an agent's connections to servers. */
    public static GrpcObserver ofClient(Metrics metrics) {
        return new GrpcTelemetry(metrics, "client", "internal");
    }

    @Override
    public void connectionOpened() {
        connections.opened();
    }

    @Override
    public void connectionClosed() {
        connections.closed();
    }

    @Override
    public void callStarted() {
        metrics.counter(prefix + "request.count", type).increment();
    }

    @Override
    public void streamOpened() {
        streams.opened();
    }

    @Override
    public void streamClosed() {
        streams.closed();
    }

    /** A counter of opened objects and a gauge of those still open. Both appear with the first object. */
    private final class OpenCount {

        private final String name;
        private final AtomicLong open = new AtomicLong();
        private final AtomicBoolean registered = new AtomicBoolean();

        OpenCount(String name) {
            this.name = name;
        }

        void opened() {
            open.incrementAndGet();
            metrics.counter(prefix + name + ".count", type).increment();
            if (registered.compareAndSet(false, true)) {
                Gauge gauge = metrics.gauge(prefix + name + "s", type);
                metrics.collector(() -> gauge.set((double) open.get()));
            }
        }

        void closed() {
            open.decrementAndGet();
        }
    }
}
