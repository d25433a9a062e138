package dev.praetor.agent.cluster;

import dev.praetor.base.go.GoHosts;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.federation.FederationState;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.client.GatewayRoutes;
import dev.praetor.state.catalog.MeshGateways;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses mesh gateways from the federation states. The local gateways lead to every datacenter. A secondary datacenter
 * can also reach the primary through the primary's own gateways, including {@code primary_gateways}, which do not
 * depend on any replicated state. A gateway that failed recently is tried last. Thread-safe.
 */
final class GatewayLocator implements GatewayRoutes {

    private static final long PENALTY_NANOS = Duration.ofMinutes(1).toNanos();

    private final String datacenter;
    private final String primary;
    private final Supplier<List<InetSocketAddress>> configured;
    private final Function<String, @Nullable FederationState> states;
    private final LongSupplier nanoTime;
    private final Executor blocking;
    private final Map<Path, Long> failedAt = new ConcurrentHashMap<>();

    /** Includes the server, so that one dead server does not count against a working gateway. */
    private record Path(String datacenter, String node, InetSocketAddress gateway) {}

    /**
     * @param configured the addresses in {@code primary_gateways}
     * @param blocking resolves host names
     */
    GatewayLocator(
            String datacenter,
            String primary,
            Supplier<List<InetSocketAddress>> configured,
            Function<String, @Nullable FederationState> states,
            LongSupplier nanoTime,
            Executor blocking) {
        this.datacenter = datacenter;
        this.primary = primary;
        this.configured = configured;
        this.states = states;
        this.nanoTime = nanoTime;
        this.blocking = blocking;
    }

    @Override
    public boolean isBehindGateway(ServerAddress server) {
        return !server.datacenter().equals(datacenter);
    }

    @Override
    public List<InetSocketAddress> gateways(ServerAddress server) {
        long now = nanoTime.getAsLong();
        failedAt.values().removeIf(time -> now - time > PENALTY_NANOS);
        List<InetSocketAddress> candidates = new ArrayList<>(registered(datacenter, false));
        if (server.datacenter().equals(primary)) {
            candidates.addAll(shuffled(configured.get()));
            candidates.addAll(registered(primary, true));
        }
        Map<InetSocketAddress, Long> sinceFailure = new HashMap<>();
        for (InetSocketAddress gateway : candidates) {
            Long time = failedAt.get(new Path(server.datacenter(), server.nodeName(), gateway));
            sinceFailure.put(gateway, time == null ? Long.MAX_VALUE : now - time);
        }
        return candidates.stream()
                .distinct()
                .sorted(Comparator.comparing((InetSocketAddress gateway) -> sinceFailure.getOrDefault(gateway, 0L))
                        .reversed())
                .toList();
    }

    /** Returns the gateways of a datacenter that expose its servers, in random order with the critical ones last. */
    private List<InetSocketAddress> registered(String of, boolean wan) {
        FederationState state = states.apply(of);
        if (state == null || state.meshGateways() == null) {
            return List.of();
        }
        return shuffled(state.meshGateways()).stream()
                .sorted(Comparator.comparing(GatewayLocator::isCritical))
                .flatMap(gateway -> Stream.ofNullable(address(gateway, wan)))
                .toList();
    }

    private static boolean isCritical(CheckServiceNode gateway) {
        return gateway.checks() != null && gateway.checks().stream().anyMatch(HealthCheck::isCritical);
    }

    private static @Nullable InetSocketAddress address(CheckServiceNode gateway, boolean wan) {
        Node node = gateway.node();
        NodeService service = gateway.service();
        if (node == null
                || service == null
                || service.meta() == null
                || !"1".equals(service.meta().get(MeshGateways.WAN_FEDERATION_KEY))) {
            return null;
        }
        ServiceAddress tagged = wan && service.taggedAddresses() != null
                ? service.taggedAddresses().get("wan")
                : null;
        String host = tagged == null ? service.address() : tagged.address();
        int port = tagged == null || tagged.port() == 0 ? service.port() : tagged.port();
        if (host.isEmpty()) {
            host = wan && node.taggedAddresses() != null
                    ? node.taggedAddresses().getOrDefault("wan", node.address())
                    : node.address();
        }
        return host.isEmpty() || port <= 0 || port > 0xffff ? null : InetSocketAddress.createUnresolved(host, port);
    }

    private static <T> List<T> shuffled(List<T> items) {
        List<T> copy = new ArrayList<>(items);
        Collections.shuffle(copy);
        return copy;
    }

    @Override
    public void resolve(InetSocketAddress gateway, Consumer<@Nullable InetSocketAddress> done) {
        try {
            blocking.execute(() -> done.accept(lookUp(gateway)));
        } catch (RejectedExecutionException shutDown) {
            done.accept(null);
        }
    }

    private static @Nullable InetSocketAddress lookUp(InetSocketAddress gateway) {
        try {
            return new InetSocketAddress(
                    shuffled(List.of(GoHosts.lookup(gateway.getHostString()))).getFirst(), gateway.getPort());
        } catch (UnknownHostException unknown) {
            return null;
        }
    }

    @Override
    public void failed(ServerAddress server, InetSocketAddress gateway) {
        failedAt.put(new Path(server.datacenter(), server.nodeName(), gateway), nanoTime.getAsLong());
    }
}
