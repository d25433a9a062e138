package dev.praetor.server.endpoint.binding;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Submission;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryId;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.failing.Failures;
import dev.praetor.server.failing.Subject;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@link BindingPlan} whenever config entries change. One round runs at a time, and a write that fails does
 * not hold up the others. State is owned by the leader's executor.
 */
public final class ApiGatewayController implements LeaderTask {

    /** The maximum number of concurrent writes. */
    private static final int WINDOW = 64;

    private final ServerContext context;
    private final Failures failures;
    private final Executor executor;
    private final BindingPlan plan;

    /** Whether a change must start a round. Also used on the apply thread. */
    private final AtomicBoolean idle = new AtomicBoolean();

    /** Whether another round must follow the current one. Also written on the apply thread. */
    private volatile boolean changed;

    /** The entries that changed since the current round read them. Also written on the apply thread. */
    private final Set<EntryId> changedEntries = ConcurrentHashMap.newKeySet();

    /** Whether this server is the leader. Followers do not collect changes. */
    private volatile boolean running;

    /** Counts the stops, so that the callbacks of an earlier run do nothing. */
    private volatile int run;

    /** The callers of {@link #caughtUp} that wait for the next round. Also written on their threads. */
    private final Queue<PendingReply<Void>> awaitingNextRound = new ConcurrentLinkedQueue<>();

    private final Queue<PendingReply<Void>> awaitingThisRound = new ArrayDeque<>();
    private long term;
    private int inFlight;

    /** The keys of the entries that the current round has failed to write. */
    private final Set<String> failed = new HashSet<>();

    private Iterator<BindingPlan.Write> pending = Collections.emptyIterator();
    private Timers.@Nullable Timeout retry;

    public ApiGatewayController(ServerContext context, Executor executor) {
        this.context = context;
        this.failures = context.failingEntries().of("API gateway binding");
        this.executor = executor;
        this.plan = new BindingPlan(context.isPrimaryDatacenter());
    }

    /** Thread-safe. */
    public void entryChanged(ConfigEntry entry) {
        if (running) {
            changedEntries.add(BindingPlan.id(entry.kind(), entry.name()));
            requestRound();
        }
    }

    /** Completes once a round has handled all changes so far, or this server stops leading. Thread-safe. */
    public Reply<Void> caughtUp() {
        // A round clears `changed` only while `idle` is false, so the order of these reads matters.
        if (!running || (!changed && idle.get())) {
            return Reply.done();
        }
        PendingReply<Void> reply = new PendingReply<>();
        awaitingNextRound.add(reply);
        if (running) {
            requestRound();
        } else {
            release(awaitingNextRound);
        }
        return reply;
    }

    private static void release(Queue<PendingReply<Void>> waiting) {
        for (PendingReply<Void> reply = waiting.poll(); reply != null; reply = waiting.poll()) {
            reply.complete(Outcome.done());
        }
    }

    private void requestRound() {
        changed = true;
        int current = run;
        if (idle.compareAndSet(true, false)) {
            executor.execute(() -> round(current));
        }
    }

    @Override
    public void start(long newTerm) {
        term = newTerm;
        running = true;
        round(run);
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // only the leader's executor writes it
    public void stop() {
        running = false;
        plan.reset();
        failures.clear();
        changedEntries.clear();
        idle.set(false);
        run++;
        inFlight = 0;
        cancelRetry();
        release(awaitingThisRound);
        release(awaitingNextRound);
    }

    private void round(int started) {
        if (started != run) {
            return;
        }
        cancelRetry();
        changed = false;
        failed.clear();
        // Every round repeats the failed writes, but only those that are due lengthen the delay.
        failures.startRetry();
        for (PendingReply<Void> reply = awaitingNextRound.poll(); reply != null; reply = awaitingNextRound.poll()) {
            awaitingThisRound.add(reply);
        }
        // Take the changes before the snapshot, so that it includes them all.
        Set<EntryId> entries = new HashSet<>(changedEntries);
        entries.forEach(changedEntries::remove);
        pending = plan.update(
                        context.consensus().snapshot(),
                        entries,
                        Instant.ofEpochMilli(context.clock().wallMillis()))
                .iterator();
        submit(started);
    }

    private void submit(int started) {
        while (inFlight < WINDOW && pending.hasNext()) {
            BindingPlan.Write write = pending.next();
            inFlight++;
            ConfigEntryRequest request =
                    new ConfigEntryRequest(context.datacenter(), write.operation(), write.entry(), Responses.NO_TOKEN);
            context.consensus()
                    .apply(new Command(MessageType.CONFIG_ENTRY, request), term)
                    .whenDone(outcome ->
                            executor.execute(() -> written(started, write.entry(), Submission.error(outcome))));
        }
        if (inFlight > 0) {
            return;
        }
        failures.retain(failed);
        if (!failed.isEmpty()) {
            plan.reset();
            retry = context.timers().schedule(failures.untilRetry(), this::requestRound);
        }
        release(awaitingThisRound);
        idle.set(true);
        if (changed) {
            requestRound();
        }
    }

    private void written(int started, ConfigEntry entry, String error) {
        if (started == run) {
            inFlight--;
            if (!error.isEmpty()) {
                String key = entry.kind() + "/" + entry.name();
                failed.add(key);
                failures.failed(key, Subject.configEntry(entry.kind(), entry.name()), error);
            }
            submit(started);
        }
    }

    private void cancelRetry() {
        if (retry != null) {
            retry.cancel();
            retry = null;
        }
    }
}
