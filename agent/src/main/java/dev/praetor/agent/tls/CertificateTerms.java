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
 * Tells the owner of an agent when its certificates expire: by warnings once a day, by the metric {@code agent.tls.cert.expiry} in seconds, and in {@code
 * agent/self}. Thread-safe.
 */
public final class CertificateTerms {

    private static final Logger log = LoggerFactory.getLogger("agent.tls");
    private static final Duration BETWEEN_WARNINGS = Duration.ofDays(1);

    private final Supplier<List<CertificateTerm>> terms;
    private final Clock clock;
    private final Timers timers;
    private final Metrics metrics;

    /**
     * Makes it; nothing is told yet.
     *
     * @param terms of the files as they were read last
     */
    public CertificateTerms(Supplier<List<CertificateTerm>> terms, Clock clock, Timers timers, Metrics metrics) {
        this.terms = terms;
        this.clock = clock;
        this.timers = timers;
        this.metrics = metrics;
    }

    /** Warns now, and from now on once a day until the timers end. */
    public void begin() {
        metrics.collector(this::measure);
        warnDaily();
    }

    private void warnDaily() {
        Tasks.run("certificate_expiry", this::warn);
        timers.schedule(BETWEEN_WARNINGS, this::warnDaily);
    }

    /** Warns of files that have expired or soon will. */
    public void warn() {
        for (CertificateTerm each : terms.get()) {
            String notice = each.notice(now());
            if (notice != null) {
                log.warn(notice);
            }
        }
    }

    private void measure() {
        CertificateTerm first = first();
        if (first != null) {
            Gauge expiry = metrics.gauge("agent.tls.cert.expiry");
            expiry.set((double) Duration.between(now(), first.end()).toSeconds());
        }
    }

    /** What {@code agent/self} shows: the end of the agent's own certificates and whether it has come; empty without any. */
    public SortedMap<String, String> stats() {
        SortedMap<String, String> stats = new TreeMap<>();
        CertificateTerm first = first();
        if (first != null) {
            stats.put("cert_expiry", first.end().toString());
            stats.put("cert_state", first.isExpired(now()) ? "expired" : "valid");
        }
        return stats;
    }

    /** The one of the agent's own certificates that expires first. */
    private @Nullable CertificateTerm first() {
        return terms.get().stream()
                .filter(each -> each.setting().equals("cert_file"))
                .min(Comparator.comparing(CertificateTerm::end))
                .orElse(null);
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.wallMillis());
    }
}
