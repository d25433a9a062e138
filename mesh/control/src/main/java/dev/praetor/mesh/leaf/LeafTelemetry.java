package dev.praetor.mesh.leaf;

import dev.praetor.base.Lists;
import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Outcome;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.error.ErrorCode;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Reports the {@code leaf-certs} metrics. Thread-safe.
 *
 * @param perCertificate whether each certificate gets its own gauges, which {@link LeafManager#MAX_LEAVES} bounds
 */
public record LeafTelemetry(Metrics metrics, boolean perCertificate) {

    /** Returns a signer that counts the outcomes of its requests. */
    public LeafSigner counting(LeafSigner signer) {
        return (key, trustDomain, token) -> signer.sign(key, trustDomain, token).peek(this::count);
    }

    private void count(Outcome<IssuedCert> outcome) {
        if (!(outcome instanceof Outcome.Failure<IssuedCert>(Throwable cause))) {
            metrics.counter("leaf-certs.renewal_success").increment();
        } else if (ErrorCode.of(cause) == ErrorCode.RATE_LIMITED) {
            metrics.counter("leaf-certs.renewal_failed_rate_limited").increment();
        } else {
            metrics.counter("leaf-certs.renewal_failed").increment();
        }
    }

    /** Starts to report the gauges of a manager. */
    public void observe(LeafManager manager) {
        metrics.collector(() -> manager.measure(this::record));
    }

    private void record(List<LeafStatus> leaves) {
        metrics.gauge("leaf-certs.entries_count").set(leaves.size());
        leaves.stream()
                .filter(LeafStatus::watched)
                .map(LeafStatus::timeLeft)
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .ifPresent(timeLeft -> metrics.gauge("leaf-certs.expiry").set((double) timeLeft.toSeconds()));
        metrics.gauge("leaf-certs.consecutive_rate_limit_errors")
                .set(leaves.stream().mapToInt(LeafStatus::rateLimited).max().orElse(0));
        if (perCertificate) {
            recordEach(leaves);
        }
    }

    /** A gateway can have several certificates with different host names. They share labels, and the worst counts. */
    private void recordEach(List<LeafStatus> leaves) {
        Map<List<Label>, Double> expiries = new HashMap<>();
        Map<List<Label>, Double> failures = new HashMap<>();
        leaves.stream()
                .collect(Collectors.groupingBy(leaf -> labels(leaf.key())))
                .forEach((labels, group) -> {
                    for (LeafStatus leaf : group) {
                        Duration timeLeft = leaf.timeLeft();
                        if (timeLeft != null) {
                            expiries.merge(labels, (double) timeLeft.toSeconds(), Math::min);
                        }
                    }
                    String reason = group.stream()
                            .filter(LeafStatus::failing)
                            .min(Comparator.comparingInt(LeafStatus::rateLimited))
                            .map(leaf -> leaf.rateLimited() > 0 ? "rate_limited" : "signing_failed")
                            .orElse("none");
                    failures.put(
                            Lists.concat(labels, List.of(new Label("reason", reason))),
                            reason.equals("none") ? 0.0 : 1.0);
                });
        metrics.gaugeFamily("leaf-certs.cert_expiry").replace(expiries);
        metrics.gaugeFamily("leaf-certs.cert_renewal_failure").replace(failures);
    }

    private static List<Label> labels(LeafKey key) {
        String kind = switch (key.kind()) {
            case SERVICE -> "service";
            case AGENT -> "agent";
            case MESH_GATEWAY -> "mesh-gateway";
        };
        return List.of(
                new Label("service", key.name()),
                new Label("kind", kind),
                new Label("datacenter", key.datacenter()),
                new Label("namespace", "default"),
                new Label("partition", "default"));
    }
}
