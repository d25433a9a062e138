package dev.praetor.client.grpc;

import dev.praetor.client.Balancer;
import dev.praetor.client.Balancing;
import dev.praetor.client.Instance;
import dev.praetor.client.Lookup;
import dev.praetor.client.NoInstanceException;
import dev.praetor.client.PraetorException;
import dev.praetor.client.Services;
import dev.praetor.client.Watch;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolver.ResolutionResult;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Pushes the addresses of a service's healthy instances to a channel whenever they change.
 *
 * <p>Lookups run on the offload executor, serialized by this object's lock. The channel is notified in its
 * synchronization context, which guards the mutable fields.
 */
final class InstanceFeed implements AutoCloseable {

    private final Lookup service;
    private final NameResolver.Args channel;
    private final NameResolver.Listener2 listener;
    private final Executor offloadExecutor;
    /** Bounds the wait for the first result by the call timeout. The watch alone would wait forever. */
    private final Balancer firstResultBalancer;

    private final Watch<List<Instance>> instances;

    private @Nullable StatusOr<List<EquivalentAddressGroup>> published;
    private boolean closed;

    /** Starts watching the service. */
    InstanceFeed(Services services, Lookup service, NameResolver.Args channel, NameResolver.Listener2 listener) {
        this.service = service;
        this.channel = channel;
        this.listener = listener;
        this.offloadExecutor = Objects.requireNonNullElse(channel.getOffloadExecutor(), Runnable::run);
        // Changes are delivered in this order, so the balancer is never behind the watch.
        this.firstResultBalancer = services.balancer(service, Balancing.RANDOM);
        this.instances = services.watch(service);
    }

    /** Publishes the current result, even if there are no instances, and every later change. */
    void begin() {
        tell();
        instances.onChange(changed -> tell());
    }

    /** Publishes the current result if it has changed. */
    void tell() {
        offloadExecutor.execute(this::lookUp);
    }

    private synchronized void lookUp() {
        StatusOr<List<EquivalentAddressGroup>> current = addresses();
        channel.getSynchronizationContext().execute(() -> publish(current));
    }

    /** Returns an error instead of an empty list, so that failed calls name the service. */
    private StatusOr<List<EquivalentAddressGroup>> addresses() {
        List<Instance> current;
        try {
            firstResultBalancer.next();
            current = instances.current();
        } catch (NoInstanceException none) {
            long outageSeconds = instances.silence().toSeconds();
            return unavailable("No healthy instance of " + service + " is known"
                    + (outageSeconds == 0 ? "." : ", and no agent has responded for " + outageSeconds + " s."));
        } catch (PraetorException failure) {
            return unavailable("Cannot look up the instances of " + service + ". " + failure.getMessage());
        }
        List<EquivalentAddressGroup> addresses = new ArrayList<>();
        for (Instance instance : current) {
            List<SocketAddress> found = addresses(instance);
            if (!found.isEmpty()) {
                addresses.add(new EquivalentAddressGroup(found));
            }
        }
        return addresses.isEmpty()
                ? unavailable("No healthy instance of " + service + " has an address: " + current)
                : StatusOr.fromValue(addresses);
    }

    /** Omits the cause, because the channel would log its stack trace on every refresh. */
    private static StatusOr<List<EquivalentAddressGroup>> unavailable(String description) {
        return StatusOr.fromStatus(Status.UNAVAILABLE.withDescription(description));
    }

    /** Resolves the instance's host. Returns an empty list if the host is unknown. */
    private List<SocketAddress> addresses(Instance instance) {
        int port = instance.port() == 0 ? channel.getDefaultPort() : instance.port();
        try {
            return Stream.of(InetAddress.getAllByName(instance.host()))
                    .<SocketAddress>map(address -> new InetSocketAddress(address, port))
                    .toList();
        } catch (UnknownHostException unknown) {
            return List.of();
        }
    }

    private void publish(StatusOr<List<EquivalentAddressGroup>> current) {
        if (closed || current.equals(published)) {
            return;
        }
        published = current;
        listener.onResult2(
                ResolutionResult.newBuilder().setAddressesOrError(current).build());
    }

    /** Stops publishing. */
    @Override
    public void close() {
        closed = true;
        instances.close();
        firstResultBalancer.close();
    }
}
