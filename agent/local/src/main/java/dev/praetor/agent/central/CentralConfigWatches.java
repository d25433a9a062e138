package dev.praetor.agent.central;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.follow.BlockingQueryLoop;
import dev.praetor.agent.local.CentralStatus;
import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.RegistrationToken;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.central.ServiceConfigResponse;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Keeps one watch for each distinct central configuration that local proxies and gateways use. An agent without them
 * sends no queries. Thread-safe; this object's lock is not held during queries or updates of the local state.
 */
public final class CentralConfigWatches implements AutoCloseable {

    private static final Duration MIN_QUERY_INTERVAL = Duration.ofMillis(50);

    private final String datacenter;
    private final LocalState state;
    private final Router router;
    private final AgentTokens tokens;
    private final Clock clock;
    private final Timers timers;
    private final RandomGenerator random;

    @GuardedBy("this")
    private final Map<DefaultsQuery, DefaultsWatch> byQuery = new HashMap<>();

    @GuardedBy("this")
    private final Map<String, DefaultsWatch> byService = new HashMap<>();

    @GuardedBy("this")
    private final Set<String> pending = new HashSet<>();

    @GuardedBy("this")
    private final List<PendingReply<Done>> waiting = new ArrayList<>();

    @GuardedBy("this")
    private boolean closed;

    public CentralConfigWatches(
            String datacenter,
            LocalState state,
            Router router,
            AgentTokens tokens,
            Clock clock,
            Timers timers,
            RandomGenerator random) {
        this.datacenter = datacenter;
        this.state = state;
        this.router = router;
        this.tokens = tokens;
        this.clock = clock;
        this.timers = timers;
        this.random = random;
    }

    /**
     * Starts watching. Call after anti-entropy has started, so that it learns of a merge before {@link #settled}
     * completes.
     */
    public void start() {
        state.listen(change -> change.services().forEach(this::follow));
        state.snapshot().services().keySet().forEach(this::follow);
    }

    /** Completes when every service's first query has succeeded or failed. */
    public synchronized Reply<Done> settled() {
        if (pending.isEmpty()) {
            return Reply.of(Done.DONE);
        }
        PendingReply<Done> reply = new PendingReply<>();
        waiting.add(reply);
        return reply;
    }

    /** Repeats failed queries at once, because a server has appeared or the agent's tokens have changed. */
    public void retry() {
        List<DefaultsWatch> failed;
        synchronized (this) {
            failed = byQuery.values().stream().filter(DefaultsWatch::isFailing).toList();
            for (DefaultsWatch watch : failed) {
                byQuery.remove(watch.query());
                watch.services().forEach(byService::remove);
            }
        }
        for (DefaultsWatch watch : failed) {
            watch.loop().close();
            watch.services().forEach(this::follow);
        }
    }

    /** Moves a service to the watch that its current registration needs. */
    private void follow(String id) {
        List<Runnable> actions = new ArrayList<>();
        synchronized (this) {
            LocalService local = state.snapshot().service(id);
            DefaultsQuery query = closed ? null : DefaultsQuery.of(local);
            DefaultsWatch current = byService.get(id);
            if (current != null && !current.query().equals(query)) {
                detach(id, current, actions);
            }
            if (query != null) {
                attach(id, query, actions);
            }
            if (query != null && local != null && local.central() == CentralStatus.PENDING) {
                pending.add(id);
            } else if (pending.remove(id) && pending.isEmpty()) {
                waiting.forEach(reply -> actions.add(() -> reply.succeed(Done.DONE)));
                waiting.clear();
            }
        }
        actions.forEach(Runnable::run);
    }

    @GuardedBy("this")
    private void detach(String id, DefaultsWatch watch, List<Runnable> actions) {
        byService.remove(id);
        watch.services().remove(id);
        if (watch.services().isEmpty()) {
            byQuery.remove(watch.query());
            actions.add(watch.loop()::close);
        }
    }

    @GuardedBy("this")
    private void attach(String id, DefaultsQuery query, List<Runnable> actions) {
        boolean isNew = !byQuery.containsKey(query);
        DefaultsWatch watch =
                byQuery.computeIfAbsent(query, _ -> new DefaultsWatch(query, state, listener -> loop(query, listener)));
        byService.put(id, watch);
        watch.services().add(id);
        actions.add(() -> watch.apply(id));
        if (isNew) {
            actions.add(watch.loop()::begin);
        }
    }

    private BlockingQueryLoop<ServiceConfigResponse> loop(DefaultsQuery query, DefaultsWatch listener) {
        // The token that syncs the service can also read its configuration.
        RegistrationToken token = RegistrationToken.of(query.token(), query.origin(), tokens);
        BlockingQueryLoop.Subject<ServiceConfigResponse> subject = BlockingQueryLoop.Subject.stale(
                Duration.ZERO,
                options -> token.call(secret -> router.call(
                                ConfigMethods.RESOLVE_SERVICE_CONFIG,
                                query.with(options, datacenter, secret),
                                Caller.SELF))
                        .map(RpcResponse::value),
                response -> response.queryMeta().index());
        return new BlockingQueryLoop<>(subject, MIN_QUERY_INTERVAL, listener, clock, timers, random);
    }

    @Override
    public void close() {
        Set<String> followed;
        synchronized (this) {
            closed = true;
            followed = Set.copyOf(byService.keySet());
        }
        followed.forEach(this::follow);
    }
}
