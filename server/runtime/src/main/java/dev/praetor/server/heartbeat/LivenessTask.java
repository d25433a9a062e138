package dev.praetor.server.heartbeat;

import static dev.praetor.base.Lists.orEmpty;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.AgentReports;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatAgentsUpdate;
import dev.praetor.model.heartbeat.HeartbeatTimings;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.server.clock.RunningTime;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.LeaderWrites;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.heartbeat.HeartbeatStateModule;
import dev.praetor.state.system.SystemStateModule;
import dev.praetor.state.table.TableReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds the servers' reports to {@link Liveness}, and stores the rows that result. It runs only while there are agents
 * without gossip. Thread-safe: reports do not wait for the leader's executor, which may be busy with a mass join.
 */
final class LivenessTask implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.heartbeat");

    /** One command per tick limits the rate at which agents join. */
    static final int MAX_ROWS_PER_COMMAND = 250;

    private static final Duration REAP_INTERVAL = Duration.ofSeconds(15);

    /** The wait after new rows were rejected, as by a full store. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    private final ServerContext context;
    private final AgentRules rules;
    private final Supplier<HeartbeatTimings> timings;
    private final Executor executor;

    @GuardedBy("this")
    private @Nullable Term term;

    private record Waiter(String name, PendingReply<Void> reply) {}

    /** The state of one term. Guarded by the task's lock. */
    private final class Term implements Liveness.Context {
        final long number;
        final RunningTime time = new RunningTime(context.clock());
        final Liveness liveness = new Liveness(this, timings);
        final List<Waiter> waiters = new ArrayList<>();
        boolean ticking;
        boolean writing;
        boolean paused;
        long nextReap;
        long nextAddition;

        Term(long number) {
            this.number = number;
        }

        @Override
        public @Nullable HeartbeatAgent row(String name) {
            return HeartbeatStateModule.find(table(), name);
        }

        @Override
        public boolean mayJoin(AgentDetails agent) {
            return rules.objection(agent) == null;
        }

        @Override
        public boolean isObsolete(HeartbeatAgent row) {
            return context.tools().expiry().hasPassed(rules.members().reapTime(row))
                    || rules.members().isOverridden(row);
        }

        @Override
        public long wallMillis() {
            return context.clock().wallMillis();
        }
    }

    LivenessTask(ServerContext context, AgentRules rules, Supplier<HeartbeatTimings> timings, Executor executor) {
        this.context = context;
        this.rules = rules;
        this.timings = timings;
        this.executor = executor;
    }

    @Override
    public synchronized void start(long number) {
        Term started = new Term(number);
        term = started;
        for (HeartbeatAgent row : HeartbeatStateModule.list(table())) {
            started.liveness.expect(row.name(), started.time.now());
        }
        keepTicking(started);
    }

    /** A restore keeps the rows, so the timers keep running. */
    @Override
    public void restored(long number) {}

    @Override
    public void stop() {
        List<Waiter> waiters;
        synchronized (this) {
            waiters = term == null ? List.of() : term.waiters;
            term = null;
        }
        waiters.forEach(waiter -> waiter.reply().fail(notLeader()));
    }

    /** @param reports if they open a session, its server must have confirmed it */
    synchronized Reply<Boolean> report(AgentReports reports) {
        if (term == null) {
            return Reply.failed(new RpcException("node is not the leader"));
        }
        long now = term.time.now();
        if (reports.first()) {
            term.liveness.open(reports.session(), now);
        }
        boolean isOpen = term.liveness.report(reports.session(), orEmpty(reports.reports()), now);
        keepTicking(term);
        return isOpen ? Reply.of(true) : Reply.failed(new RpcException("the session has ended"));
    }

    /** Completes when the agent's row shows the result. */
    synchronized Reply<Void> forceLeave(String name, boolean prune) {
        if (term == null) {
            return Reply.failed(notLeader());
        }
        term.liveness.forceLeave(name, prune, term.time.now());
        Waiter waiter = new Waiter(name, new PendingReply<>());
        term.waiters.add(waiter);
        keepTicking(term);
        return waiter.reply();
    }

    /** Looks at a row again, because the pool member with its name has changed. */
    synchronized void recheck(String name) {
        if (term != null && term.row(name) != null) {
            term.liveness.recheck(name);
        }
    }

    @GuardedBy("this")
    private void keepTicking(Term current) {
        boolean hasWork = current.liveness.hasSessions()
                || !current.waiters.isEmpty()
                || table().rows().size() > 0;
        if (hasWork && !current.ticking) {
            current.ticking = true;
            context.timers().schedule(HeartbeatTimings.TICK, () -> executor.execute(() -> tick(current)));
        }
    }

    private void tick(Term current) {
        List<HeartbeatAgent> changes;
        List<Waiter> finished;
        boolean isReapDue;
        synchronized (this) {
            if (!current.equals(term)) {
                return;
            }
            current.ticking = false;
            keepTicking(current);
            isReapDue = current.time.now() >= current.nextReap;
            changes = evaluate(current);
            finished = current.waiters.stream()
                    .filter(waiter -> current.liveness.isSettled(waiter.name()))
                    .toList();
            current.waiters.removeIf(waiter -> current.liveness.isSettled(waiter.name()));
        }
        finished.forEach(waiter -> waiter.reply().complete(Outcome.done()));
        // Checked periodically, because a restore may remove the key.
        SystemMetadataRequest key = isReapDue && context.settings().acl().enabled()
                ? Vouchers.createKey(context.consensus().snapshot())
                : null;
        if (key != null) {
            new LeaderWrites(context.consensus())
                    .write(
                            current.number,
                            SystemStateModule.SYSTEM_METADATA,
                            key,
                            LOG,
                            "failed to store the heartbeat key",
                            _ -> {});
        }
        if (!changes.isEmpty()) {
            new LeaderWrites(context.consensus())
                    .write(
                            current.number,
                            HeartbeatStateModule.UPDATE,
                            new HeartbeatAgentsUpdate(changes),
                            LOG,
                            "failed to store agents without gossip",
                            applied -> written(current, applied));
        }
    }

    @GuardedBy("this")
    private List<HeartbeatAgent> evaluate(Term current) {
        long now = current.time.now();
        current.liveness.advance(now);
        if (now >= current.nextReap) {
            current.nextReap = now + REAP_INTERVAL.toNanos();
            HeartbeatStateModule.list(table()).stream()
                    .filter(row -> row.status() != HeartbeatAgent.ALIVE)
                    .forEach(row -> current.liveness.recheck(row.name()));
        }
        if (current.writing) {
            return List.of();
        }
        List<HeartbeatAgent> changes = current.liveness.changes(MAX_ROWS_PER_COMMAND, now >= current.nextAddition);
        current.writing = !changes.isEmpty();
        int silent = current.liveness.pausedAgents();
        if (silent > 0 && !current.paused) {
            LOG.atWarn()
                    .addKeyValue("silent", silent)
                    .addKeyValue("max_pause", GoDuration.format(timings.get().maxPause()))
                    .log("failures are paused because most agents without gossip went silent together; check the"
                            + " network");
        }
        current.paused = silent > 0;
        return changes;
    }

    private synchronized void written(Term current, boolean applied) {
        current.writing = false;
        if (!applied) {
            current.nextAddition = current.time.now() + RETRY_DELAY.toNanos();
        }
    }

    private TableReader<HeartbeatAgent> table() {
        return context.consensus().snapshot().table(HeartbeatStateModule.AGENTS);
    }

    private static NotLeaderException notLeader() {
        return new NotLeaderException("node is not the leader");
    }
}
