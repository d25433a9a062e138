package dev.praetor.protocol.settings;

import dev.praetor.base.memory.HeapShare;
import java.time.Duration;
import java.util.List;

/**
 * The {@code history} settings.
 *
 * @param maxAge how long records are kept
 * @param maxBytes the limit for each of keys, the catalog, and config entries with ACL objects
 * @param excludePrefixes the key prefixes whose changes are not recorded
 */
public record HistorySettings(boolean enabled, Duration maxAge, long maxBytes, List<String> excludePrefixes) {

    /** The name of the cluster-owned setting that holds the excluded prefixes. */
    public static final String EXCLUDE_PREFIXES = "history.exclude_prefixes";

    public static final HistorySettings DEFAULT =
            new HistorySettings(true, Duration.ofDays(7), 256 << 20, List.of("vault/", "_rexec/"));

    /** The defaults of a server whose journal is in memory. */
    public static final HistorySettings IN_MEMORY =
            new HistorySettings(true, DEFAULT.maxAge(), HeapShare.HISTORY_IN_MEMORY.bytes(), DEFAULT.excludePrefixes());

    public HistorySettings {
        excludePrefixes = List.copyOf(excludePrefixes);
    }
}
