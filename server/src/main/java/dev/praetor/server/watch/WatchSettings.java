package dev.praetor.server.watch;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.server.route.QueryTimes;
import java.time.Duration;

/**
 * Bounds of the watch engine.
 *
 * @param queryTimes how long blocking reads wait
 * @param encodedBytes the bytes of encoded results kept for further readers; more costs memory, less costs encoding
 *     again (64 MiB, at most an eighth of the heap)
 * @param idleViews how many results without waiters are kept up to date for plain reads (1024)
 * @param idleSweep an idle result that nobody read for one to two of these is dropped (30 s)
 */
public record WatchSettings(QueryTimes queryTimes, long encodedBytes, int idleViews, Duration idleSweep) {

    public static final WatchSettings DEFAULT =
            new WatchSettings(QueryTimes.DEFAULT, Math.min(64L << 20, HeapShare.of(8)), 1024, Duration.ofSeconds(30));
}
