package dev.praetor.mesh.source;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.Timers;
import dev.praetor.mesh.graph.Watch;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceList;
import dev.praetor.model.central.CentralMerge;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.watch.QuerySubscriber;
import dev.praetor.server.watch.QuerySubscription;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.Indexed;
import dev.praetor.state.catalog.GetNodeServices;
import dev.praetor.state.catalog.ListNodeServices;
import dev.praetor.state.config.Tracked;
import dev.praetor.state.config.WithCentralConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The proxies that a server configures: those registered with its own agent, and all others in the catalog. */
public record CatalogRegistrations(Registrations local, Watches watches, Timers timers) implements Registrations {

    private static final Duration RETRY = Duration.ofSeconds(1);

    @Override
    public Watch watch(String node, String proxyId, Consumer<Optional<Registration>> listener) {
        Subscriber subscriber = new Subscriber(node, proxyId, listener);
        Watch localWatch = local.watch(node, proxyId, subscriber::localChanged);
        return () -> {
            localWatch.close();
            subscriber.stopFollowing();
        };
    }

    /** Follows a proxy in the catalog while this agent has no local registration of it. A local one is always newer. */
    private final class Subscriber implements QuerySubscriber<Tracked<NodeServiceList>> {

        private final String node;
        private final String proxyId;
        private final Consumer<Optional<Registration>> listener;

        @GuardedBy("this")
        private @Nullable QuerySubscription<?> subscription;

        @GuardedBy("this")
        private boolean stopped;

        Subscriber(String node, String proxyId, Consumer<Optional<Registration>> listener) {
            this.node = node;
            this.proxyId = proxyId;
            this.listener = listener;
        }

        synchronized void localChanged(Optional<Registration> registration) {
            if (registration.isPresent() || stopped) {
                stopFollowing();
                listener.accept(registration);
            } else if (subscription == null) {
                follow();
            }
        }

        private synchronized void follow() {
            if (!stopped) {
                // All proxies of a node share this query.
                subscription = watches.follow(
                        new WithCentralConfig<>(
                                new ListNodeServices(new GetNodeServices(node)), CentralMerge.NODE_SERVICES),
                        new ViewRule.Everything<>(),
                        this);
            }
        }

        synchronized void stopFollowing() {
            stopped = true;
            if (subscription != null) {
                subscription.close();
                subscription = null;
            }
        }

        @Override
        public synchronized void changed(RpcResponse<Indexed<Tracked<NodeServiceList>>> result) {
            List<NodeService> found = result.value().value().value().servicesOf(node);
            if (!stopped) {
                listener.accept(found.stream()
                        .filter(service -> service.id().equals(proxyId))
                        .findFirst()
                        .map(service -> new Registration(service, "", List.of())));
            }
        }

        @Override
        public void replaced() {
            timers.schedule(Duration.ZERO, this::follow);
        }

        @Override
        public void failed(Throwable cause) {
            timers.schedule(RETRY, this::follow);
        }
    }
}
