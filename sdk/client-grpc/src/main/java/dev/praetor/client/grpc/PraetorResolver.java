package dev.praetor.client.grpc;

import dev.praetor.client.Lookup;
import dev.praetor.client.PraetorClient;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Objects;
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
 * {@code UNAVAILABLE}. Use {@code praetor://dc2/orders} for a service in the datacenter dc2, and the parameters
 * {@code tag} and {@code filter}, as in {@code praetor:///orders?tag=v2}, for some of its instances. Close the channels
 * before the client. Thread-safe.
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
        PraetorClient targetClient = datacenter == null ? client : client.datacenter(datacenter);
        return new ServiceResolver(
                targetClient.services(),
                lookup(path.substring(1), target),
                target.getRawPath().substring(1),
                channel);
    }

    private static Lookup lookup(String service, URI target) {
        Lookup lookup = Lookup.service(service);
        for (String parameter :
                Objects.requireNonNullElse(target.getRawQuery(), "").split("&", -1)) {
            String value = URLDecoder.decode(parameter.substring(parameter.indexOf('=') + 1), StandardCharsets.UTF_8);
            if (parameter.startsWith("tag=")) {
                lookup = lookup.tag(value);
            } else if (parameter.startsWith("filter=")) {
                lookup = lookup.filter(value);
            }
        }
        return lookup;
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
