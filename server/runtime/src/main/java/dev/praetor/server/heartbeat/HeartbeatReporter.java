package dev.praetor.server.heartbeat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.consensus.Leadership;
import dev.praetor.model.heartbeat.AgentReports;
import dev.praetor.model.heartbeat.HeartbeatTimings;
import dev.praetor.model.heartbeat.ReportSession;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.members.LanServers;
import dev.praetor.server.module.ServerContext;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives a {@link HeartbeatReceiver}, and sends its changes to the leader. One report is in flight at a time. It runs only
 * while agents are attached. Owned by its executor.
 */
final class HeartbeatReporter {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.heartbeat");

    /** Keeps a report far below the limit for a request, even on a small heap. */
    static final int MAX_REPORTS = 500;

    /** Sends a report to a server, which may be this one. */
    @FunctionalInterface
    interface Link {
        Reply<Boolean> send(String leader, AgentReports reports, Duration timeout);
    }

    private final ServerContext context;
    private final HeartbeatReceiver receiver;
    private final LanServers servers;
    private final Supplier<HeartbeatTimings> timings;
    private final Link link;
    private final Executor executor;

    private volatile @Nullable ReportSession session;
    private volatile boolean running;
    private volatile boolean closed;

    private long sessionTerm;
    private boolean sending;
    private long tickedAt;
    private long sentAt;

    /** When the last report that the leader accepted was sent. */
    private long heardAt;

    /** @param executor runs one task at a time */
    HeartbeatReporter(
            ServerContext context,
            HeartbeatReceiver receiver,
            LanServers servers,
            Supplier<HeartbeatTimings> timings,
            Link link,
            Executor executor) {
        this.context = context;
        this.receiver = receiver;
        this.servers = servers;
        this.timings = timings;
        this.link = link;
        this.executor = executor;
    }

    /** Runs a call that passes a heartbeat to the receiver, and starts to report if it is the first. Thread-safe. */
    <T> T withReceiver(Supplier<T> call) {
        if (!running) {
            receiver.update(new HeartbeatReceiver.Conditions(timings.get(), serverList(), false));
        }
        T result = call.get();
        if (!running) {
            executor.execute(this::start);
        }
        return result;
    }

    private ServerList serverList() {
        ServerList known = ServerList.of(servers);
        // A server that has restarted alone knows only itself. Its agents must not forget the others, and ignore an
        // empty list.
        boolean isPartial = context.consensus().leadership().leaderId().isEmpty()
                && known.servers().size() < context.consensus().members().size();
        return isPartial ? ServerList.EMPTY : known;
    }

    /** Returns whether this server reports in a session. Thread-safe. */
    boolean confirms(ReportSession claimed) {
        return claimed.matches(session);
    }

    /** Thread-safe. */
    void close() {
        closed = true;
    }

    private void start() {
        if (!running) {
            running = true;
            tickedAt = context.clock().nanoTime();
            heardAt = tickedAt;
            tick();
        }
    }

    private void tick() {
        if (closed) {
            return;
        }
        Tasks.run("heartbeats", this::step);
        if (receiver.size() == 0 && !receiver.hasReports() && !sending) {
            running = false;
            // A heartbeat that arrived just now has not restarted this loop.
            if (receiver.size() == 0) {
                endSession();
                return;
            }
            running = true;
        }
        context.timers().schedule(HeartbeatTimings.TICK, () -> executor.execute(this::tick));
    }

    private void step() {
        HeartbeatTimings current = timings.get();
        long now = context.clock().nanoTime();
        if (now - tickedAt > current.patience().toNanos()) {
            // This process was paused, so its agents have given up on it, and their silence proves nothing.
            receiver.detachAll();
            endSession();
            heardAt = now;
        }
        tickedAt = now;
        receiver.update(new HeartbeatReceiver.Conditions(
                current, serverList(), now - heardAt > current.patience().toNanos()));
        receiver.tick(hasHandshakeBacklog());
        report();
    }

    private boolean hasHandshakeBacklog() {
        ServerLinks links = context.tools().links();
        return links != null && links.handshakeBacklog().getAsBoolean();
    }

    private void report() {
        Leadership leadership = context.consensus().leadership();
        if (leadership.term() != sessionTerm) {
            endSession();
        }
        long now = context.clock().nanoTime();
        ReportSession open = session;
        boolean isDue = open == null
                || receiver.hasReports()
                || now - sentAt >= timings.get().reportInterval().toNanos();
        if (sending || !isDue || leadership.leaderId().isEmpty()) {
            return;
        }
        ReportSession current = open == null ? openSession(leadership.term()) : open;
        sending = true;
        sentAt = now;
        AgentReports reports = new AgentReports(current, open == null, receiver.takeReports(MAX_REPORTS));
        Reply.defer(() ->
                        link.send(leadership.leaderId(), reports, timings.get().patience()))
                .whenDone(outcome -> executor.execute(() -> sent(current, outcome)));
    }

    private void sent(ReportSession sentIn, Outcome<Boolean> outcome) {
        if (!confirms(sentIn)) {
            return;
        }
        sending = false;
        if (outcome instanceof Outcome.Failure<Boolean>(Throwable cause)) {
            LOG.atDebug().addKeyValue("error", cause.getMessage()).log("failed to report agents to the leader");
            endSession();
            return;
        }
        heardAt = sentAt;
        report();
    }

    private ReportSession openSession(long term) {
        ReportSession opened =
                new ReportSession(context.settings().nodeId(), UUID.randomUUID().toString());
        session = opened;
        sessionTerm = term;
        receiver.startReports();
        return opened;
    }

    /** The response to a report in flight is ignored, so a frozen leader does not delay the session with its successor. */
    private void endSession() {
        session = null;
        sending = false;
        receiver.stopReports();
    }
}
