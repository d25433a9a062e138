package dev.praetor.agent.tls;

import dev.praetor.base.metrics.Gauge;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports certificate expiry through daily warnings, the {@code agent.tls.cert.expiry} metric (in seconds) and
 * {@code agent/self}. Thread-safe.
 */
public final class CertificateExpiryMonitor {

    private static final Logger log = LoggerFactory.getLogger("agent.tls");
    private static final Duration WARNING_INTERVAL = Duration.ofDays(1);

    private final Supplier<List<CertificateExpiry>> terms;
    private final Clock clock;
    private final Timers timers;
    private final Metrics metrics;

    /**
     * Reporting starts with {@link #begin}.
     *
     * @param terms supplies the validity periods of the most recently loaded certificate files
     */
    public CertificateExpiryMonitor(
            Supplier<List<CertificateExpiry>> terms, Clock clock, Timers timers, Metrics metrics) {
        this.terms = terms;
        this.clock = clock;
        this.timers = timers;
        this.metrics = metrics;
    }

    /** Registers the metric and logs warnings now and once a day until the timers are closed. */
    public void begin() {
        metrics.collector(this::measure);
        warnDaily();
    }

    private void warnDaily() {
        Tasks.run("certificate_expiry", this::warn);
        timers.schedule(WARNING_INTERVAL, this::warnDaily);
    }

    /** Logs a warning for each certificate file that has expired or expires soon. */
    public void warn() {
        for (CertificateExpiry each : terms.get()) {
            String notice = each.notice(now());
            if (notice != null) {
                log.warn(notice);
            }
        }
    }

    private void measure() {
        CertificateExpiry first = first();
        if (first != null) {
            Gauge expiry = metrics.gauge("agent.tls.cert.expiry");
            expiry.set((double) Duration.between(now(), first.end()).toSeconds());
        }
    }

    /**
     * Returns the expiry time and state of the agent's own certificates for {@code agent/self}; empty if it has none.
     */
    public SortedMap<String, String> stats() {
        SortedMap<String, String> stats = new TreeMap<>();
        CertificateExpiry first = first();
        if (first != null) {
            stats.put("cert_expiry", first.end().toString());
            stats.put("cert_state", first.isExpired(now()) ? "expired" : "valid");
        }
        return stats;
    }

    /** Returns the agent's own certificate with the earliest expiry. */
    private @Nullable CertificateExpiry first() {
        return terms.get().stream()
                .filter(each -> each.setting().equals("cert_file"))
                .min(Comparator.comparing(CertificateExpiry::end))
                .orElse(null);
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.wallMillis());
    }
}
