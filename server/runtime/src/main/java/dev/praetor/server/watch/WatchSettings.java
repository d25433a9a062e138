package dev.praetor.server.watch;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.protocol.settings.QueryTimes;
import java.time.Duration;

/**
 * Limits of the watch engine.
 *
 * @param queryTimes the wait times of blocking queries
 * @param encodedBytes the size of the encoding cache, which trades memory for encoding time (64 MiB, at most an eighth
 *     of the heap)
 * @param idleViews how many results without waiters are cached for non-blocking reads (1024)
 * @param idleSweep the sweep interval; an idle result is dropped after one to two intervals without a read (30 s)
 */
public record WatchSettings(QueryTimes queryTimes, long encodedBytes, int idleViews, Duration idleSweep) {

    public static final WatchSettings DEFAULT =
            new WatchSettings(QueryTimes.DEFAULT, HeapShare.ENCODED_RESULTS.bytes(), 1024, Duration.ofSeconds(30));
}
