package dev.praetor.server.endpoint.session;

import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.session.Session;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.server.endpoint.RecentLeadership;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.module.ServerTools;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.table.Change;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Sessions: their methods, TTLs and lock delays. */
public final class SessionModule implements ServerModule {

    private final LockDelayTracker lockDelays;
    private volatile @Nullable SessionTimers timers;

    public SessionModule(Clock clock, Timers timers) {
        lockDelays = new LockDelayTracker(clock, timers);
    }

    @Override
    public void addListeners(CommitListeners listeners) {
        listeners.add("lock_delays", lockDelays);
        listeners.add("session_ttl", (_, changes) -> startTimers(changes), _ -> {});
    }

    /** The endpoint cannot do this, because a canceled call still creates its session. */
    private void startTimers(ChangeSet changes) {
        SessionTimers expiry = timers;
        for (Change<?> change : changes.changes()) {
            if (expiry != null && change.before() == null && change.after() instanceof Session created) {
                expiry.renew(created);
            }
        }
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        ServerTools tools = context.tools();
        Consensus consensus = context.consensus();
        Watches watches = context.watches();
        // A restart gives every session its full TTL again, so one session that keeps failing must not cause restarts.
        SessionTimers expiry = registry.leaderTask(
                "session_ttl",
                _ -> new SessionTimers(
                        context.datacenter(),
                        consensus,
                        tools.leaderObserver(),
                        tools.clock(),
                        tools.timers(),
                        Tasks.guarded("session_ttl", tools.leaderExecutor())));
        timers = expiry;
        registry.method(
                SessionMethods.APPLY,
                new SessionApply(
                        consensus,
                        context.proposals(),
                        expiry,
                        () -> UUID.randomUUID().toString(),
                        context.settings().timings().minSessionTtl()));
        registry.method(SessionMethods.GET, new SessionGet(watches));
        registry.method(SessionMethods.LIST, new SessionList(watches));
        registry.method(SessionMethods.NODE_SESSIONS, new SessionNodeSessions(watches));
        registry.method(
                SessionMethods.RENEW,
                new SessionRenew(consensus, expiry, new RecentLeadership(consensus, tools.clock())));
    }

    public LockDelayTracker lockDelays() {
        return lockDelays;
    }

    /** Returns the number of session TTLs that this server is tracking, or 0 if it is not the leader. */
    public int expiringSessions() {
        return timers == null ? 0 : timers.size();
    }
}
