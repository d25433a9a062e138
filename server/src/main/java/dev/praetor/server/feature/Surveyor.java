package dev.praetor.server.feature;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks the servers for their features. Surveys run one at a time and concurrent callers share one, so the number of
 * RPCs in flight does not depend on the number of callers. Thread-safe; the state is owned by the executor.
 */
final class Surveyor {

    private final Supplier<Set<String>> servers;
    private final FeatureSource source;
    private final Clock clock;
    private final Executor executor;
    private List<PendingReply<Survey>> waiting = new ArrayList<>();
    private boolean running;
    private volatile @Nullable Survey latest;

    /**
     * @param servers supplies the node IDs to survey; never empty
     * @param executor runs one task at a time
     */
    Surveyor(Supplier<Set<String>> servers, FeatureSource source, Clock clock, Executor executor) {
        this.servers = servers;
        this.source = source;
        this.clock = clock;
        this.executor = executor;
    }

    /** Returns the result of a survey that starts after this call. The reply never fails. */
    Reply<Survey> survey() {
        PendingReply<Survey> reply = new PendingReply<>();
        executor.execute(() -> {
            waiting.add(reply);
            startNext();
        });
        return reply;
    }

    /** Returns the last completed survey, or {@code null} if there is none. */
    @Nullable
    Survey latest() {
        return latest;
    }

    private void startNext() {
        if (running || waiting.isEmpty()) {
            return;
        }
        Set<String> ids = servers.get();
        Round round = new Round(waiting, ids.size(), clock.nanoTime());
        waiting = new ArrayList<>();
        running = true;
        for (String id : ids) {
            Reply.defer(() -> source.fetch(id)).whenDone(outcome -> executor.execute(() -> round.record(id, outcome)));
        }
    }

    private Set<String> lastReport(String id) {
        Survey previous = latest;
        Survey.Report report = previous == null ? null : previous.reports().get(id);
        return report == null ? Set.of() : report.features();
    }

    private final class Round {

        private final List<PendingReply<Survey>> callers;
        private final int size;
        private final long startedNanos;
        private final Map<String, Survey.Report> reports = new HashMap<>();

        Round(List<PendingReply<Survey>> callers, int size, long startedNanos) {
            this.callers = callers;
            this.size = size;
            this.startedNanos = startedNanos;
        }

        void record(String id, Outcome<Set<String>> outcome) {
            reports.put(
                    id,
                    outcome instanceof Outcome.Success<Set<String>>(Set<String> features)
                            ? new Survey.Report(features, true)
                            : new Survey.Report(lastReport(id), false));
            if (reports.size() < size) {
                return;
            }
            Survey survey = new Survey(reports, startedNanos);
            latest = survey;
            running = false;
            // One task for each caller, so that a failure in one does not strand the others.
            callers.forEach(caller -> executor.execute(() -> caller.succeed(survey)));
            startNext();
        }
    }
}
