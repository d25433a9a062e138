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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;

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
    private final Consumer<String> observer;
    private final List<GrpcStream> streams = new ArrayList<>();
    private final AtomicInteger ready = new AtomicInteger();
    private final AtomicReference<Exception> failure = new AtomicReference<>();

    /** @param observer receives each response on its sidecar's thread, one character per byte */
    public SidecarFleet(InetSocketAddress server, Consumer<String> observer) {
        this.server = server;
        this.observer = observer;
    }

    /**
     * Starts a sidecar for a proxy in the catalog.
     *
     * @param routes the names of the route configurations that its listeners refer to
     */
    public void connect(String node, String proxyId, String token, List<String> routes) throws IOException {
        GrpcStream stream =
                new GrpcStream(LoadClient.sourceAddress(streams.size() / PER_SOURCE_ADDRESS), server, METHOD, token);
        streams.add(stream);
        byte[] metadata = field(3, field(1, field(1, "node_name"), field(2, field(3, node))));
        Thread.ofVirtual().name("sidecar").start(() -> {
            try {
                run(stream, field(1, field(1, proxyId), metadata, EXTENSIONS), routes);
            } catch (IOException | RuntimeException e) {
                failure.compareAndSet(null, e);
            }
        });
    }

    private void run(GrpcStream stream, byte[] node, List<String> routes) throws IOException {
        Set<String> clusters = new HashSet<>(Set.of("local_app"));
        Set<String> seen = new HashSet<>();
        stream.send(concat(node, field(2, CLUSTER)));
        while (true) {
            byte[] response = stream.receive();
            observer.accept(new String(response, StandardCharsets.ISO_8859_1));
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
                if (!routes.isEmpty()) {
                    stream.send(concat(
                            node,
                            field(2, ROUTES),
                            concat(routes.stream().map(name -> field(3, name)).toArray(byte[][]::new))));
                }
                ready.incrementAndGet();
            }
        }
    }

    /** Returns whether every sidecar has received its listeners. Throws if a stream has ended. */
    public boolean isReady() throws IOException {
        Exception cause = failure.get();
        if (cause != null) {
            throw new IOException("an xDS stream ended: " + cause, cause);
        }
        return ready.get() == streams.size();
    }

    @Override
    public void close() throws IOException {
        for (GrpcStream stream : streams) {
            stream.close();
        }
    }
}
