package dev.praetor.rpc.select;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.rpc.ServerAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.event.Level;

/**
 * Connects a {@link ServerWatch} to one server's calls, to the probes and to a timer. The methods are thread-safe. The
 * state is owned by the serial executor of {@link ServerHealth}, which a call to a trusted server rarely has to enter.
 */
final class WatchedServer {

    /** Shorter than a server holds a call, so that responses from before a lost quorum do not count. */
    private static final Duration RECENT = Duration.ofSeconds(5);

    private final ServerHealth health;
    private final ServerAddress server;
    private final long generation;
    private final Pacing pacing;
    private final WaitingCalls calls;
    private final ServerWatch watch;
    private final List<PendingReply<Boolean>> checks = new ArrayList<>();
    private Timers.Timeout timer = () -> {};
    private boolean reconnected;

    private volatile long wakeAt = ServerWatch.NEVER;
    private volatile long provenAt;
    private volatile boolean trusted = true;

    /** @param executor runs the calls that move */
    WatchedServer(ServerHealth health, ServerAddress server, long generation, Pacing pacing, Executor executor) {
        this.health = health;
        this.server = server;
        this.generation = generation;
        this.pacing = pacing;
        calls = new WaitingCalls(executor);
        watch = new ServerWatch(pacing, new Actions(), health.now());
    }

    ServerAddress server() {
        return server;
    }

    /** Returns whether new calls to this address use another connection, which may lead to another server. */
    boolean isSuperseded() {
        return generation != health.generation();
    }

    /** Notes that this watch's search has replaced the connection, so that leaving it counts as a switch. */
    void reconnected() {
        reconnected = true;
    }

    <T> Reply<T> track(SentCall<T> call) {
        long now = health.now();
        Reply<T> reply = calls.add(call, now, outcome -> {
            if (outcome instanceof Outcome.Success<T>) {
                responded(call.viaLeader() ? Condition.USABLE : Condition.RESPONDS);
            }
        });
        if (call.parked() ? wakeAt == ServerWatch.NEVER : wakeAt > now + Pacing.MIN_TIMEOUT.toNanos()) {
            update(() -> {});
        }
        Supplier<Reply<T>> repeat = call.repeat();
        return call.parked() && call.viaLeader() && repeat != null
                ? reply.otherwise(cause -> isOnlyOneWithoutLeader(cause) ? repeat.get() : Reply.failed(cause))
                : reply;
    }

    /** In a large datacenter, a server may reject a blocking query before a routine probe finds that it has no leader. */
    private boolean isOnlyOneWithoutLeader(Throwable cause) {
        long recently = health.now() - RECENT.toNanos();
        return ErrorCode.of(cause) == ErrorCode.NO_LEADER && provenAt < recently && health.provenAt() >= recently;
    }

    private void responded(Condition shown) {
        if (shown == Condition.USABLE) {
            provenAt = health.proven();
        }
        if (!trusted) {
            update(() -> watch.ownResponded(shown, health.now()));
        }
    }

    void callFailed() {
        update(() -> watch.callFailed(health.now()));
    }

    void dialFailed() {
        update(() -> watch.dialFailed(health.now()));
    }

    /** Returns whether this server or another one responds. Never fails. */
    Reply<Boolean> anyResponds() {
        PendingReply<Boolean> reply = new PendingReply<>();
        update(() -> {
            checks.add(reply);
            watch.check(health.now());
        });
        return reply;
    }

    private void update(Runnable change) {
        health.execute(() -> {
            change.run();
            // Comes before the calls are read, so that a call that is added meanwhile causes another update.
            wakeAt = ServerWatch.NEVER;
            timer.cancel();
            long now = health.now();
            long next = watch.advance(new ServerWatch.Calls(!calls.isEmpty(), calls.oldestPrompt(), provenAt), now);
            trusted = watch.state() == ServerWatch.State.TRUSTED;
            reconnected &= !trusted;
            wakeAt = next;
            if (next == ServerWatch.NEVER) {
                health.idle(this);
            } else {
                timer = health.schedule(Duration.ofNanos(next - now), () -> update(() -> {}));
            }
        });
    }

    private final class Actions implements ServerWatch.Actions {

        @Override
        public boolean probeOwn(ServerWatch.Round round, boolean full) {
            trusted = false;
            if (isSuperseded()) {
                // No probe can reach the old connection, so only the responses to its calls count.
                return false;
            }
            long sentAt = health.now();
            health.probe.examine(
                    server,
                    full,
                    (shown, lags) -> update(() -> {
                        long now = health.now();
                        if (lags != null) {
                            watch.lags(lags);
                        }
                        if (shown == Condition.RESPONDS) {
                            pacing.roundTrip(now - sentAt);
                        }
                        if (shown == Condition.SILENT) {
                            watch.probeFailed(round, now);
                        } else {
                            watch.ownResponded(shown, now);
                        }
                    }));
            return true;
        }

        @Override
        public List<ServerAddress> candidates() {
            return health.candidatesFor(WatchedServer.this);
        }

        @Override
        public void probe(ServerAddress candidate, ServerWatch.Round round) {
            health.probe.examine(
                    candidate,
                    true,
                    (shown, _) -> update(() -> {
                        if (shown == Condition.SILENT) {
                            watch.probeFailed(round, health.now());
                        } else {
                            watch.otherResponded(candidate, shown, round, health.now());
                        }
                    }));
        }

        @Override
        public void leaveFor(ServerAddress better, boolean gone) {
            health.replace(WatchedServer.this, better, reconnected);
            reconnected = false;
            calls.move();
            if (gone) {
                calls.failUnrepeatable(WaitingCalls.outcomeUnknown("the server", server));
            }
        }

        @Override
        public void down(boolean silent) {
            health.down(server.datacenter(), silent);
        }

        @Override
        public void leaderless() {
            health.leaderless();
        }

        @Override
        public void changed(ServerWatch.State from, ServerWatch.State to, String reason, boolean routine) {
            Level level = routine ? Level.TRACE : Level.DEBUG;
            if (health.log.isEnabledForLevel(level)) {
                health.log
                        .atLevel(level)
                        .addKeyValue("server", server.hostAndPort())
                        .addKeyValue("from", from)
                        .addKeyValue("to", to)
                        .addKeyValue("reason", reason)
                        .log("server changed state");
            }
        }

        @Override
        public void reached(boolean any) {
            if (any) {
                health.reached();
            }
            checks.forEach(reply -> Tasks.run("server_check", () -> reply.succeed(any)));
            checks.clear();
        }
    }
}
