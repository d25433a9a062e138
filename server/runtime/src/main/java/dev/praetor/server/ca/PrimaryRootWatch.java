package dev.praetor.server.ca;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.QueryPacing;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.state.connect.CaTables;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Initializes a secondary datacenter's CA as soon as the primary has a root. Waiting for the first local use would leave
 * a standby site without an intermediate in the very outage that it exists for. Initializing at once would make an unused
 * primary create a root, with a provider that its operator may not have chosen yet. State is owned by the leader's executor.
 */
final class PrimaryRootWatch implements LeaderTask {
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

    private final CaTools tools;
    private final BooleanSupplier primaryRunsConsul;
    private final LongConsumer initialize;
    private final TaskSchedule schedule;
    private final QueryPacing pacing = new QueryPacing(BACKOFF);
    private final RandomGenerator random = new Random();
    private long term;
    private @Nullable Reply<IndexedCARoots> query;

    PrimaryRootWatch(CaTools tools, BooleanSupplier primaryRunsConsul, LongConsumer initialize, Executor executor) {
        this.tools = tools;
        this.primaryRunsConsul = primaryRunsConsul;
        this.initialize = initialize;
        this.schedule = new TaskSchedule(tools.timers(), executor);
    }

    @Override
    public void start(long newTerm) {
        term = newTerm;
        pacing.reset();
        watch();
    }

    private void watch() {
        if (CaTables.config(tools.state()) != null) {
            return;
        }
        if (!tools.primary().isKnown()) {
            schedule.after(BACKOFF.first(), this::watch);
            return;
        }
        DCSpecificRequest request = new DCSpecificRequest(
                tools.settings().primary().name(),
                null,
                QuerySourceCodec.ZERO,
                "",
                new QueryOptionsBuilder().minQueryIndex(pacing.index()).build());
        Executor callbacks = schedule.callbacks();
        // Consul creates its root at startup, so a read has no side effect there.
        query = tools.primary()
                .call(
                        primaryRunsConsul.getAsBoolean() ? ConnectCaMethods.ROOTS : ConnectCaMethods.STORED_ROOTS,
                        request);
        query.whenDone(outcome -> callbacks.execute(() -> {
            if (!(outcome instanceof Outcome.Success<IndexedCARoots>(IndexedCARoots roots))) {
                // The replicators report an unreachable primary, and one without a mesh is not an error.
                schedule.after(pacing.failed(random), this::watch);
            } else if (roots.active() == null) {
                schedule.after(pacing.responded(roots.meta().index(), Duration.ZERO, Duration.ZERO), this::watch);
            } else {
                initialize.accept(term);
            }
        }));
    }

    @Override
    public void stop() {
        schedule.cancel();
        if (query != null) {
            query.cancel();
        }
    }
}
