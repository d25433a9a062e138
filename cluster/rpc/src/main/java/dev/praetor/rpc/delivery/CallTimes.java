package dev.praetor.rpc.delivery;

import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.settings.QueryTimes;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Timeouts for RPCs to other servers (semantics.md 1.2).
 *
 * @param call the timeout for non-blocking RPCs ({@code limits.rpc_client_timeout}), read on every call;
 *     zero for none
 * @param hold the extra time allowed beyond a blocking query's wait ({@code limits.rpc_hold_timeout})
 * @param waits the default wait of a blocking query, assuming that other servers have the same configuration
 */
public record CallTimes(Supplier<Duration> call, Duration hold, QueryTimes waits) {

    private static final int JITTER_FRACTION = 16;

    /** Prevents sums of durations from overflowing the timers. */
    private static final Duration MAX_TIMEOUT = Duration.ofDays(3650);

    /**
     * Returns the timeout for a request. An explicit wait time is not capped at the local maximum, since the remote
     * server may allow more.
     *
     * @param options the query options of a read; {@code null} for other requests
     */
    public Duration of(@Nullable QueryOptions options) {
        if (options == null || options.minQueryIndex() == 0) {
            Duration timeout = call.get();
            return timeout.isPositive() ? timeout : MAX_TIMEOUT;
        }
        Duration wait = waitOf(options);
        return wait.plus(wait.dividedBy(JITTER_FRACTION)).plus(hold);
    }

    /** Returns how long a blocking query waits for a change. */
    Duration waitOf(QueryOptions options) {
        Duration requested = options.maxQueryTime().isPositive() ? options.maxQueryTime() : waits.of(Duration.ZERO);
        return requested.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : requested;
    }
}
