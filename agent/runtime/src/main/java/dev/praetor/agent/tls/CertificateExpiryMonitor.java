package dev.praetor.agent.tls;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.TelemetryKeys;
import dev.praetor.base.metrics.Gauge;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.pki.ExpiryThresholds;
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
import org.slf4j.event.Level;

/**
 * Reports certificate expiry through daily warnings, the {@code agent.tls.cert.expiry} metric (in seconds) and
 * {@code agent/self}. Thread-safe.
 */
public final class CertificateExpiryMonitor {

    private static final Logger LOG = LoggerFactory.getLogger("agent.tls");
    private static final Duration WARNING_INTERVAL = Duration.ofDays(1);

    private final Supplier<List<CertificateExpiry>> expiries;
    private final ExpiryThresholds thresholds;
    private final Clock clock;
    private final Timers timers;
    private final Metrics metrics;

    /**
     * Reporting starts with {@link #begin}.
     *
     * @param expiries supplies the validity periods of the current certificates
     */
    public CertificateExpiryMonitor(
            Supplier<List<CertificateExpiry>> expiries,
            ExpiryThresholds thresholds,
            Clock clock,
            Timers timers,
            Metrics metrics) {
        this.expiries = expiries;
        this.thresholds = thresholds;
        this.clock = clock;
        this.timers = timers;
        this.metrics = metrics;
    }

    /** Returns the thresholds of {@code telemetry.certificate}. */
    public static ExpiryThresholds thresholds(RuntimeConfig config) {
        return config.get(TelemetryKeys.CERTIFICATE_ENABLED)
                ? new ExpiryThresholds(
                        Duration.ofDays(config.get(TelemetryKeys.CERTIFICATE_WARNING_DAYS)),
                        Duration.ofDays(config.get(TelemetryKeys.CERTIFICATE_CRITICAL_DAYS)))
                : ExpiryThresholds.NONE;
    }

    /** Registers the metric and logs warnings now and once a day until the timers are closed. */
    public void begin() {
        metrics.collector(this::updateGauge);
        warnDaily();
    }

    private void warnDaily() {
        Tasks.run("certificate_expiry", this::warn);
        timers.schedule(WARNING_INTERVAL, this::warnDaily);
    }

    /** Logs each certificate file that has expired or expires soon. */
    public void warn() {
        for (CertificateExpiry each : expiries.get()) {
            Level level = each.level(thresholds, now());
            if (level != null) {
                LOG.atLevel(level).log(each.warning(now()));
            }
        }
    }

    private void updateGauge() {
        CertificateExpiry earliest = earliestExpiry();
        if (earliest != null) {
            Gauge expiry = metrics.gauge("agent.tls.cert.expiry");
            expiry.set((double) Duration.between(now(), earliest.notAfter()).toSeconds());
        }
        // An issued certificate lasts only days, so it would hide a file that needs to be replaced within weeks.
        long files = expiries.get().stream()
                .filter(CertificateExpiry::isFile)
                .mapToLong(each -> Duration.between(now(), each.notAfter()).toSeconds())
                .min()
                .orElse(0);
        metrics.gauge("praetor.tls.file_expiry").set((double) files);
    }

    /**
     * Returns the expiry time and state of the agent's own certificates for {@code agent/self}; empty if it has none.
     */
    public SortedMap<String, String> stats() {
        SortedMap<String, String> stats = new TreeMap<>();
        CertificateExpiry earliest = earliestExpiry();
        if (earliest != null && expiries.get().stream().anyMatch(each -> !each.isCa())) {
            stats.put("cert_expiry", earliest.notAfter().toString());
            stats.put("cert_state", earliest.isExpired(now()) ? "expired" : "valid");
        }
        return stats;
    }

    /** Returns the first to expire. A certificate is useless without its CA, so both count. */
    private @Nullable CertificateExpiry earliestExpiry() {
        return expiries.get().stream()
                .min(Comparator.comparing(CertificateExpiry::notAfter))
                .orElse(null);
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.wallMillis());
    }
}
