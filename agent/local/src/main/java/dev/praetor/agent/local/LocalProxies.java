package dev.praetor.agent.local;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Watches the agent's proxy registrations. Thread-safe. */
public final class LocalProxies implements AutoCloseable {

    private final LocalState state;
    private final Supplier<String> defaultToken;
    private final LocalState.Subscription subscription;

    /** The lists are immutable. */
    private final Map<String, List<Watch>> watches = new ConcurrentHashMap<>();

    /** The watches of proxies that expose checks. Only these depend on checks. */
    private final Set<Watch> exposing = ConcurrentHashMap.newKeySet();

    /** @param defaultToken its changes take effect when the services are {@linkplain LocalState#announce announced} */
    public LocalProxies(LocalState state, Supplier<String> defaultToken) {
        this.defaultToken = defaultToken;
        this.state = state;
        this.subscription = state.listen(this::changed);
    }

    /**
     * Reports a proxy's registration before returning, and then each change. It is empty while no proxy or gateway has
     * that ID.
     *
     * @param listener called one at a time and in order, on any thread; must not block or update the local state
     */
    public LocalState.Subscription watch(String proxyId, Consumer<Optional<LocalProxy>> listener) {
        Watch watch = new Watch(proxyId, listener);
        watches.merge(
                proxyId,
                List.of(watch),
                (old, added) -> Stream.concat(old.stream(), added.stream()).toList());
        watch.refresh();
        return watch;
    }

    private void changed(LocalChange change) {
        change.services().forEach(id -> watches.getOrDefault(id, List.of()).forEach(Watch::refresh));
        if (!change.checks().isEmpty()) {
            exposing.forEach(Watch::refresh);
        }
    }

    @Override
    public void close() {
        subscription.close();
    }

    private final class Watch implements LocalState.Subscription {

        private final String proxyId;
        private final Consumer<Optional<LocalProxy>> listener;
        private volatile boolean closed;

        @GuardedBy("this")
        private boolean reported;

        @GuardedBy("this")
        private Optional<LocalProxy> last = Optional.empty();

        Watch(String proxyId, Consumer<Optional<LocalProxy>> listener) {
            this.proxyId = proxyId;
            this.listener = listener;
        }

        synchronized void refresh() {
            // Added before the state is read, so that no change of a check is missed.
            exposing.add(this);
            Optional<LocalProxy> now = LocalProxy.of(state.snapshot(), proxyId, defaultToken.get());
            if (closed || now.isEmpty() || !now.get().service().proxy().expose().checks()) {
                exposing.remove(this);
            }
            if (!closed && (!reported || !now.equals(last))) {
                reported = true;
                last = now;
                listener.accept(now);
            }
        }

        @Override
        public void close() {
            closed = true;
            exposing.remove(this);
            watches.computeIfPresent(proxyId, (_, all) -> {
                List<Watch> others =
                        all.stream().filter(each -> !each.equals(this)).toList();
                return others.isEmpty() ? null : others;
            });
        }
    }
}
