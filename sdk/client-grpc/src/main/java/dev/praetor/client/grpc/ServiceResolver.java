package dev.praetor.client.grpc;

import dev.praetor.client.Lookup;
import dev.praetor.client.Services;
import io.grpc.NameResolver;
import org.jspecify.annotations.Nullable;

/** Watches a service on behalf of one channel. Confined to that channel's synchronization context. */
final class ServiceResolver extends NameResolver {

    private final Services services;
    private final Lookup service;
    private final String authority;
    private final Args channel;
    private @Nullable InstanceFeed feed;

    /**
     * Creates an idle resolver.
     *
     * @param service the instances to resolve to
     * @param authority the service name, encoded as a URI authority
     */
    ServiceResolver(Services services, Lookup service, String authority, Args channel) {
        this.services = services;
        this.service = service;
        this.authority = authority;
        this.channel = channel;
    }

    @Override
    public String getServiceAuthority() {
        return authority;
    }

    @Override
    public void start(Listener2 listener) {
        feed = new InstanceFeed(services, service, channel, listener);
        feed.begin();
    }

    /** gRPC calls this after a connection failure, since a host name may now resolve to a different address. */
    @Override
    public void refresh() {
        if (feed != null) {
            feed.tell();
        }
    }

    @Override
    public void shutdown() {
        if (feed != null) {
            feed.close();
        }
    }
}
