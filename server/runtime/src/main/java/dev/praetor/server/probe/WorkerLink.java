package dev.praetor.server.probe;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.agentless.AgentlessSettings;
import dev.praetor.model.probe.ProbeOrder;
import dev.praetor.model.probe.ProbeReports;
import dev.praetor.model.probe.ProbeSession;
import dev.praetor.model.probe.ProbeStop;
import dev.praetor.model.probe.ProbeSync;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's session with one server. One call is in flight at a time. Any failure starts a new, empty session, so
 * the two sides never disagree about the orders. Owned by the leader's executor.
 */
final class WorkerLink {

    static final Duration TICK = Duration.ofMillis(200);

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    /** Silence is counted in ticks, so that a pause of the leader is not blamed on the other servers. */
    private static final long MAX_SILENT_TICKS = ProbeWorker.SESSION_TIMEOUT.dividedBy(TICK);

    /** A new leader waits less, because the election has already delayed the takeover. */
    private static final long FIRST_SILENT_TICKS = 5;

    interface Listener {

        /** The server has no orders and now accepts them. */
        void opened(WorkerLink link);

        void reported(ProbeReports response);
    }

    final String server;

    private final ProbeCalls calls;
    private final Supplier<AgentlessSettings> settings;
    private final Executor executor;
    private final Listener listener;
    private final SequencedMap<Long, ProbeOrder> starts = new LinkedHashMap<>();
    private final List<ProbeStop> stops = new ArrayList<>();

    private @Nullable ProbeSession session;
    private long ticksLeft = FIRST_SILENT_TICKS;
    private boolean calling;

    WorkerLink(
            String server,
            ProbeCalls calls,
            Supplier<AgentlessSettings> settings,
            Executor executor,
            Listener listener) {
        this.server = server;
        this.calls = calls;
        this.settings = settings;
        this.executor = executor;
        this.listener = listener;
    }

    boolean isHealthy() {
        return ticksLeft > 0;
    }

    /** Returns whether the server has been silent for too long to be worth waiting for. */
    boolean isLost() {
        return ticksLeft < -MAX_SILENT_TICKS * 4;
    }

    boolean hasUnsentOrders() {
        return !starts.isEmpty() || !stops.isEmpty();
    }

    /** Queues an order. Without a session it is dropped, and the listener repeats it later. */
    void start(ProbeOrder order) {
        if (session != null) {
            starts.put(order.id(), order);
        }
    }

    void stop(long id) {
        if (session != null && starts.remove(id) == null) {
            stops.add(new ProbeStop(id));
        }
    }

    void tick() {
        ticksLeft--;
        send();
    }

    /** Sends queued orders without waiting for the next tick. */
    void flush() {
        if (hasUnsentOrders()) {
            send();
        }
    }

    private void send() {
        if (calling) {
            return;
        }
        calling = true;
        if (session == null) {
            await(calls.open(server), this::onOpened);
            return;
        }
        AgentlessSettings current = settings.get();
        ProbeSync request = new ProbeSync(
                session,
                current.checkCidrs(),
                current.updateInterval(),
                current.outputMaxSize(),
                Batches.take(starts, ProbeOrder::definition),
                List.copyOf(stops));
        stops.clear();
        await(calls.sync(request), this::onSynced);
    }

    private void onOpened(ProbeSession opened) {
        session = opened;
        listener.opened(this);
        send();
    }

    private void onSynced(ProbeReports response) {
        ticksLeft = MAX_SILENT_TICKS;
        listener.reported(response);
        if (response.more() || hasUnsentOrders()) {
            send();
        }
    }

    private void onFailed(Throwable cause) {
        if (session != null) {
            LOG.atDebug()
                    .addKeyValue("server", server)
                    .addKeyValue("error", cause.getMessage())
                    .log("probe session ended");
        }
        session = null;
        starts.clear();
        stops.clear();
    }

    private <T> void await(Reply<T> reply, Consumer<T> next) {
        reply.whenDone(outcome -> executor.execute(() -> {
            calling = false;
            switch (outcome) {
                case Outcome.Success<T>(T value) -> next.accept(value);
                case Outcome.Failure<T>(Throwable cause) -> onFailed(cause);
            }
        }));
    }
}
