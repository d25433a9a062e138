package dev.praetor.server.endpoint.session;

import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.session.Session;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.protocol.SessionRules;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.LeaderWrites;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.session.GetSession;
import dev.praetor.state.session.ListSessions;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Destroys sessions that have not been renewed for twice their TTL (semantics.md 3.2). A new leader resets every
 * session to its full TTL.
 *
 * <p>After a process pause, timers fire before the renewals waiting in socket buffers are read. A timer that fires late
 * therefore grants its session a grace period first (ARCHITECTURE.md section 3).
 *
 * <p>State is owned by the leader's executor; the {@link SessionExpiry} methods submit their work to it.
 */
public final class SessionTimers implements SessionExpiry, LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.session");
    private static final int TTL_FACTOR = 2;
    private static final Duration LATE_THRESHOLD = Duration.ofSeconds(1);
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(3);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final String datacenter;
    private final Consensus consensus;
    private final LeaderWrites writes;
    private final LeaderObserver observer;
    private final Clock clock;
    private final Timers timers;
    private final Executor executor;
    /** Concurrent for {@link #size} only. */
    private final Map<String, SessionTimer> running = new ConcurrentHashMap<>();

    private boolean leading;
    private long term;

    /** The timer of one session. */
    private record SessionTimer(Timers.Timeout timeout, long dueNanos) {}

    /**
     * @param executor the leader's executor, which runs one task at a time
     */
    public SessionTimers(
            String datacenter,
            Consensus consensus,
            LeaderObserver observer,
            Clock clock,
            Timers timers,
            Executor executor) {
        this.datacenter = datacenter;
        this.consensus = consensus;
        this.writes = new LeaderWrites(consensus);
        this.observer = observer;
        this.clock = clock;
        this.timers = timers;
        this.executor = executor;
    }

    @Override
    public void renew(Session session) {
        Duration ttl = SessionRules.ttl(session);
        if (ttl.isPositive()) {
            executor.execute(() -> restart(session.id(), ttl.multipliedBy(TTL_FACTOR)));
        }
    }

    @Override
    public void forget(String sessionId) {
        executor.execute(() -> clear(sessionId));
    }

    @Override
    public void start(long newTerm) {
        leading = true;
        term = newTerm;
        for (Session session : new ListSessions().run(consensus.snapshot()).value()) {
            Duration ttl = SessionRules.ttl(session);
            if (ttl.isPositive()) {
                Tasks.run("session_ttl", () -> restart(session.id(), ttl.multipliedBy(TTL_FACTOR)));
            }
        }
    }

    @Override
    public void stop() {
        leading = false;
        running.values().forEach(each -> each.timeout().cancel());
        running.clear();
    }

    /** Returns the number of sessions with a running timer. Thread-safe. */
    public int size() {
        return running.size();
    }

    private void restart(String id, Duration delay) {
        clear(id);
        if (!leading) {
            return;
        }
        long due = clock.nanoTime() + delay.toNanos();
        Timers.Timeout timeout = timers.schedule(delay, () -> executor.execute(() -> expire(id, due)));
        running.put(id, new SessionTimer(timeout, due));
    }

    private void clear(String id) {
        SessionTimer timer = running.remove(id);
        if (timer != null) {
            timer.timeout().cancel();
        }
    }

    private void expire(String id, long due) {
        SessionTimer timer = running.get(id);
        if (timer == null || timer.dueNanos() != due) {
            return;
        }
        if (clock.nanoTime() - due > LATE_THRESHOLD.toNanos()) {
            restart(id, GRACE_PERIOD);
            return;
        }
        running.remove(id);
        destroy(id);
    }

    private void destroy(String id) {
        @Nullable Session session = new GetSession(id).run(consensus.snapshot()).value();
        if (session == null) {
            return;
        }
        LOG.atDebug().addKeyValue("session", id).log("Session TTL expired");
        long started = clock.nanoTime();
        SessionRequest request = new SessionRequest(
                datacenter, "destroy", new SessionBuilder().id(id).build(), Responses.NO_TOKEN);
        writes.write(term, MessageType.SESSION, request, LOG, "Session destroy failed", applied -> {
            observer.recordDuration(LeaderObserver.Work.INVALIDATE_SESSION, clock.nanoTime() - started);
            if (!applied) {
                executor.execute(() -> restart(id, RETRY_DELAY));
            }
        });
    }
}
