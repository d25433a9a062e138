package dev.praetor.server.agentless;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.time.Backoff;
import dev.praetor.consensus.Submission;
import dev.praetor.model.agentless.AgentlessSettings;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.history.Author;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.txn.TxnCheckOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.model.txn.TxnServiceOp;
import dev.praetor.server.failing.Failures;
import dev.praetor.server.failing.Subject;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.table.HeapSize;
import dev.praetor.state.table.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The checks whose state must be written, with at most one write in flight for each. Writes are check-and-set
 * transactions, so they never bring back a removed check or undo a registration. A transaction fails as a whole, so
 * each check of a failed one gets its own until it succeeds. Guarded by the {@link CheckTracker}'s lock.
 */
final class WriteQueue {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.agentless");

    /** The limit is short, because a newer status of the same check waits too. */
    private static final Backoff RETRY = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(5));

    private static final int MAX_BATCHES = 64;
    private static final int MAX_BATCH_CHECKS = 128;
    private static final int MAX_BATCH_BYTES = 256 << 10;

    /** @param waiters heartbeats, which get whether the check still exists */
    record Write(TrackedCheck check, Author author, List<PendingReply<Boolean>> waiters) {}

    /**
     * One transaction. It has no operations if the writes turned out to be unnecessary.
     *
     * @param expired one check of each instance that it deregisters
     */
    record Batch(Author author, List<Write> writes, List<TxnOp> operations, List<HealthCheck> expired) {

        Command command() {
            return new Command(MessageType.TXN, new TxnRequest("", operations, new WriteRequest(""))).by(author);
        }

        /** Removes and returns the waiters, so that a retry does not complete them again. */
        List<PendingReply<Boolean>> takeWaiters() {
            List<PendingReply<Boolean>> all = new ArrayList<>();
            for (Write write : writes) {
                all.addAll(write.waiters());
                write.waiters().clear();
            }
            return all;
        }

        void logExpired() {
            expired.forEach(row -> LOG.atInfo()
                    .addKeyValue("node", row.node())
                    .addKeyValue("service", row.serviceId())
                    .addKeyValue("check", row.checkId())
                    .log("deregistered a service whose lease has expired"));
        }
    }

    private final Map<TrackedCheck, Write> queued = new LinkedHashMap<>();
    private final Map<TrackedCheck, Write> inFlight = new HashMap<>();
    private final Set<TrackedCheck> expiring = new HashSet<>();

    /** How many writes of a check have failed in a row. */
    private final Map<TrackedCheck, Integer> attempts = new HashMap<>();

    private final Failures failures;
    private int batches;

    WriteQueue(Failures failures) {
        this.failures = failures;
    }

    /** Returns an empty queue that replaces this one. */
    WriteQueue restart() {
        failures.clear();
        return new WriteQueue(failures);
    }

    private void forgetFailures(TrackedCheck check) {
        if (attempts.remove(check) != null) {
            failures.remove(keyOf(check));
        }
    }

    private static String keyOf(TrackedCheck check) {
        return check.node + "/" + check.id;
    }

    void add(TrackedCheck check, Author author) {
        Write earlier = queued.get(check);
        queued.put(check, new Write(check, author, earlier == null ? new ArrayList<>() : earlier.waiters()));
    }

    /** Returns the unfinished write that will store the check's latest status, if any. */
    @Nullable
    Write latest(TrackedCheck check) {
        Write write = queued.get(check);
        return write != null ? write : inFlight.get(check);
    }

    /** Returns whether the removal of a check's instance is in flight. */
    boolean isExpiring(TrackedCheck check) {
        return expiring.contains(check);
    }

    /** Drops the queued write of a removed check, and returns its waiters. */
    List<PendingReply<Boolean>> remove(TrackedCheck check) {
        forgetFailures(check);
        Write write = queued.remove(check);
        return write == null ? List.of() : write.waiters();
    }

    List<PendingReply<Boolean>> waiters() {
        return Stream.concat(queued.values().stream(), inFlight.values().stream())
                .flatMap(write -> write.waiters().stream())
                .toList();
    }

    /** Starts the oldest writes that share an author. Returns null if none can start now. */
    @Nullable
    Batch next(StateSnapshot state, AgentlessSettings settings, long now) {
        Batch batch = null;
        long bytes = 0;
        Iterator<Write> writes = queued.values().iterator();
        while (batches < MAX_BATCHES && bytes < MAX_BATCH_BYTES && writes.hasNext()) {
            Write write = writes.next();
            TrackedCheck check = write.check();
            if (inFlight.containsKey(check)) {
                continue;
            }
            boolean expired = check.leaseLeft(settings, now) <= 0;
            Author author = expired ? Author.TTL : write.author();
            if (batch == null) {
                batch = new Batch(author, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            } else if (attempts.containsKey(check)
                    || attempts.containsKey(batch.writes().getFirst().check())
                    || !batch.author().equals(author)
                    || batch.writes().size() == MAX_BATCH_CHECKS) {
                break;
            }
            writes.remove();
            inFlight.put(check, write);
            batch.writes().add(write);
            check.markWritten(now);
            HealthCheck row = CatalogReads.check(state, check.node, check.id);
            if (row == null) {
                continue;
            }
            // A write copies the instance's current name and tags.
            ServiceInstance instance = CatalogReads.service(state, row.node(), row.serviceId());
            bytes += HeapSize.of(row) + HeapSize.of(instance) + check.output().length();
            if (expired && instance != null) {
                expiring.add(check);
                addExpiry(batch, row, instance.service());
            } else {
                addStatus(batch, row, check);
            }
        }
        if (batch != null) {
            batches++;
        }
        return batch;
    }

    private static void addStatus(Batch batch, HealthCheck row, TrackedCheck check) {
        if (!row.status().equals(check.status()) || !row.output().equals(check.output())) {
            HealthCheck changed = HealthCheckBuilder.from(row)
                    .status(check.status())
                    .output(check.output())
                    .build();
            batch.operations().add(new TxnOp(null, null, null, new TxnCheckOp("cas", changed), null));
        }
    }

    private static void addExpiry(Batch batch, HealthCheck row, NodeService service) {
        if (batch.expired().stream()
                .noneMatch(other ->
                        Names.same(other.serviceId(), row.serviceId()) && Names.same(other.node(), row.node()))) {
            batch.expired().add(row);
            batch.operations().add(new TxnOp(null, null, null, new TxnCheckOp("delete-cas", row), null));
            batch.operations()
                    .add(new TxnOp(null, null, new TxnServiceOp("delete-cas", row.node(), service), null, null));
        }
    }

    /** Returns the error of a batch that failed in the log, usually because a row had changed, or an empty string. */
    static String conflict(Outcome<Submission> outcome) {
        return outcome instanceof Outcome.Success<Submission>(Submission.Applied applied)
                        && applied.result() instanceof TxnResponse response
                        && response.errors() != null
                ? response.errors().getFirst().what()
                : "";
    }

    /** Makes room for another batch. The checks of this one stay in flight until {@link #finish}. */
    void release() {
        batches--;
    }

    /** Records a batch's error, and returns the time until its retry. The first may be another check's, or a race. */
    Duration failed(Batch batch, StateSnapshot state, String error) {
        TrackedCheck check = batch.writes().getFirst().check();
        Integer earlier = attempts.get(check);
        HealthCheck row = CatalogReads.check(state, check.node, check.id);
        if (earlier != null && row != null) {
            failures.failed(keyOf(check), Subject.check(row), error);
        }
        return RETRY.exact(earlier == null ? 1 : earlier + 1);
    }

    void finish(Batch batch, boolean written) {
        for (Write write : batch.writes()) {
            inFlight.remove(write.check());
            expiring.remove(write.check());
            if (written) {
                forgetFailures(write.check());
            }
        }
    }

    /** Queues a finished write again. A newer write of the same check takes over its waiters. */
    void retry(Write write) {
        attempts.merge(write.check(), 1, Integer::sum);
        Write newer = queued.putIfAbsent(write.check(), write);
        if (newer != null) {
            newer.waiters().addAll(write.waiters());
        }
    }
}
