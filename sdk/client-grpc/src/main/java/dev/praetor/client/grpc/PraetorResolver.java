package dev.praetor.client.grpc;

import dev.praetor.client.PraetorClient;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.util.Collection;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC name resolver that resolves targets such as {@code praetor:///orders} to the healthy instances of a service.
 *
 * {@snippet lang = java :
 * NameResolverRegistry.getDefaultRegistry().register(new PraetorResolver(client));
 * ManagedChannel channel = ManagedChannelBuilder.forTarget("praetor:///orders")
 *         .defaultLoadBalancingPolicy("round_robin")
 *         .build();
 * }
 *
 * <p>Channels are updated as soon as instances come or go. While there is no healthy instance, calls fail with
 * {@code UNAVAILABLE}. Use {@code praetor://dc2/orders} for a service in the datacenter dc2. Close the channels before
 * the client. Thread-safe.
 */
public final class PraetorResolver extends NameResolverProvider {

    private static final String SCHEME = "praetor";

    /** Lower than the priority of {@code dns}, which remains the resolver for targets without a scheme. */
    private static final int PRIORITY = 4;

    private final PraetorClient client;

    /**
     * Creates a resolver provider. No agent has to be running yet.
     *
     * @param client the client used to watch services
     */
    public PraetorResolver(PraetorClient client) {
        this.client = client;
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args channel) {
        if (!SCHEME.equals(target.getScheme())) {
            return null;
        }
        String path = target.getPath();
        if (path == null || !path.matches("/[^/]+")) {
            throw new IllegalArgumentException(
                    "Invalid target " + target + ". Expected a target such as praetor:///orders.");
        }
        String datacenter = target.getAuthority();
        PraetorClient there = datacenter == null ? client : client.datacenter(datacenter);
        return new ServiceResolver(
                there.services(), path.substring(1), target.getRawPath().substring(1), channel);
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    public Collection<Class<? extends SocketAddress>> getProducedSocketAddressTypes() {
        return Set.of(InetSocketAddress.class);
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return PRIORITY;
    }
}
