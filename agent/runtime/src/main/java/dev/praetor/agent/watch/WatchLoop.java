package dev.praetor.agent.watch;

import java.io.IOException;
import java.time.Duration;

/**
 * Runs a watch on the calling thread. Queries, invokes the handler on changes and backs off after failures, until
 * interrupted or stopped by the handler.
 */
public final class WatchLoop {

    /** Receives results and errors on the loop's thread. */
    public interface Handler {

        /**
         * Handles a result.
         *
         * @param index the value of {@code CONSUL_INDEX} and the {@code X-Consul-Index} header; a hash for
         *     {@code agent_service}
         * @param result compact JSON
         * @return whether the watch continues
         */
        boolean changed(String index, byte[] result) throws InterruptedException;

        /** Reports a failed query and the delay before the retry. */
        void failed(String error, Duration delay);
    }

    private final WatchPlan plan;
    private final WatchSource source;
    private final Handler handler;

    public WatchLoop(WatchPlan plan, WatchSource source, Handler handler) {
        this.plan = plan;
        this.source = source;
        this.handler = handler;
    }

    /** Returns when the handler ends the watch. */
    public void run() throws InterruptedException {
        WatchProgress progress = new WatchProgress(plan.request());
        boolean running = true;
        while (running) {
            try {
                running = step(call(progress));
            } catch (RuntimeException | Error cause) {
                // Retry after any failure, or the handler would miss all later changes.
                running = step(progress.failed(cause.toString()));
            }
        }
    }

    /** Performs a step and returns whether the watch continues. */
    private boolean step(WatchProgress.Step step) throws InterruptedException {
        return switch (step) {
            case WatchProgress.Step.Notify notification -> handler.changed(notification.index(), notification.result());
            case WatchProgress.Step.Repeat again -> true;
            case WatchProgress.Step.Retry retry -> {
                handler.failed(retry.error(), retry.delay());
                Thread.sleep(retry.delay());
                yield true;
            }
        };
    }

    private WatchProgress.Step call(WatchProgress progress) throws InterruptedException {
        String rejection = plan.request().rejection();
        if (!rejection.isEmpty()) {
            return progress.failed(rejection);
        }
        try {
            return progress.responded(source.call(plan, progress.last()));
        } catch (IOException e) {
            return progress.failed(String.valueOf(e.getMessage()));
        }
    }
}
