package dev.praetor.bench.load;

import static dev.praetor.bench.load.Protobuf.concat;
import static dev.praetor.bench.load.Protobuf.field;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Simulated sidecars, each with its own connection and delta ADS stream. They subscribe and acknowledge as Envoy does.
 * Each runs on a virtual thread; one thread calls the methods.
 */
public final class SidecarFleet implements Closeable {

    private static final String METHOD =
            "/envoy.service.discovery.v3.AggregatedDiscoveryService/DeltaAggregatedResources";
    private static final String CLUSTER = "type.googleapis.com/envoy.config.cluster.v3.Cluster";
    private static final String ENDPOINTS = "type.googleapis.com/envoy.config.endpoint.v3.ClusterLoadAssignment";
    private static final String LISTENER = "type.googleapis.com/envoy.config.listener.v3.Listener";
    private static final String ROUTES = "type.googleapis.com/envoy.config.route.v3.RouteConfiguration";

    /** Envoy lists its extensions in every request, which makes each about 49 KB. */
    private static final byte[] EXTENSIONS = concat(IntStream.range(100, 550)
            .mapToObj(number -> field(
                    9,
                    field(1, "envoy.filters.http.example_" + number),
                    field(2, "envoy.filters.http"),
                    field(6, "envoy.extensions.filters.http.example_" + number + ".v3.Example")))
            .toArray(byte[][]::new));

    /** Stays below the limit on gRPC connections from one address. */
    private static final int PER_SOURCE_ADDRESS = 300;

    private final InetSocketAddress server;
    private final @Nullable Consumer<String> observer;
    private final List<GrpcStream> streams = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicLong responses = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicInteger ready = new AtomicInteger();
    private final AtomicReference<Exception> failure = new AtomicReference<>();
    private volatile byte[] routes = new byte[0];

    public SidecarFleet(InetSocketAddress server) {
        this(server, null);
    }

    /** @param observer receives each response on its sidecar's thread, one character per byte */
    public SidecarFleet(InetSocketAddress server, @Nullable Consumer<String> observer) {
        this.server = server;
        this.observer = observer;
    }

    /** Starts a sidecar for a proxy in the catalog. */
    public void connect(String node, String proxyId) throws IOException {
        connect(node, proxyId, "");
    }

    /**
     * Starts a proxy that also subscribes to a route configuration, as a gateway does.
     *
     * @param routeName the name of the route configuration, or empty for none
     */
    public void connect(String node, String proxyId, String routeName) throws IOException {
        GrpcStream stream =
                new GrpcStream(LoadClient.sourceAddress(streams.size() / PER_SOURCE_ADDRESS), server, METHOD);
        streams.add(stream);
        byte[] metadata = field(3, field(1, field(1, "node_name"), field(2, field(3, node))));
        threads.add(Thread.ofVirtual().name("sidecar").start(() -> {
            try {
                run(stream, field(1, field(1, proxyId), metadata, EXTENSIONS), routeName);
            } catch (IOException | RuntimeException e) {
                failure.compareAndSet(null, e);
            }
        }));
    }

    private void run(GrpcStream stream, byte[] node, String routeName) throws IOException {
        Set<String> clusters = new HashSet<>(Set.of("local_app"));
        Set<String> seen = new HashSet<>();
        stream.send(concat(node, field(2, CLUSTER)));
        while (true) {
            byte[] response = stream.receive();
            if (observer != null) {
                observer.accept(new String(response, StandardCharsets.ISO_8859_1));
            }
            String type = Protobuf.text(response, 4);
            if (type.equals(CLUSTER)) {
                byte[][] added = Protobuf.values(response, 2).stream()
                        .map(resource -> Protobuf.text(resource, 3))
                        .filter(clusters::add)
                        .map(name -> field(3, name))
                        .toArray(byte[][]::new);
                if (added.length > 0) {
                    stream.send(concat(node, field(2, ENDPOINTS), concat(added)));
                }
            }
            stream.send(concat(node, field(2, type), field(6, Protobuf.text(response, 5))));
            boolean first = seen.add(type);
            if (first && type.equals(ENDPOINTS)) {
                stream.send(concat(node, field(2, LISTENER)));
            } else if (first && type.equals(LISTENER)) {
                if (!routeName.isEmpty()) {
                    stream.send(concat(node, field(2, ROUTES), field(3, routeName)));
                }
                ready.incrementAndGet();
            } else if (type.equals(ROUTES)) {
                routes = response;
            }
            bytes.addAndGet(response.length);
            responses.incrementAndGet();
        }
    }

    /** Returns the latest response with route configurations, one character per byte. */
    public String routes() {
        return new String(routes, StandardCharsets.ISO_8859_1);
    }

    public long responses() {
        return responses.get();
    }

    public long responseBytes() {
        return bytes.get();
    }

    /** Returns whether every sidecar has received its listeners. Throws if a stream has ended. */
    public boolean isReady() throws IOException {
        Exception cause = failure.get();
        if (cause != null) {
            throw new IOException("an xDS stream ended: " + cause, cause);
        }
        return ready.get() == streams.size();
    }

    /** Stops all sidecars, so that they can be connected again. */
    public void disconnect() throws IOException {
        close();
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        }
        streams.clear();
        threads.clear();
        ready.set(0);
        failure.set(null);
    }

    @Override
    public void close() throws IOException {
        for (GrpcStream stream : streams) {
            stream.close();
        }
    }
}
