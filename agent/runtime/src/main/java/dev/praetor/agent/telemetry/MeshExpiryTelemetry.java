package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Gauge;
import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.server.ca.CaExpiry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.recovery.GatewayCertificates;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.config.ConfigTables;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The leader's gauges for the mesh CA and the API gateways' certificates. Used by the collector thread. */
final class MeshExpiryTelemetry {
    private final Metrics metrics;
    private final ServerContext server;

    /** The last change of the config entries when their certificates were parsed. */
    private long parsedAt;

    private Optional<Instant> gatewayExpiry = Optional.empty();

    MeshExpiryTelemetry(Metrics metrics, ServerContext server) {
        this.metrics = metrics;
        this.server = server;
    }

    void collect() {
        CaExpiry expiry = server.meshCa().expiry();
        Gauge root = metrics.gauge("mesh.active-root-ca.expiry");
        Gauge signing = metrics.gauge("mesh.active-signing-ca.expiry");
        if (expiry == null) {
            root.setUnknown();
            signing.setUnknown();
        } else {
            root.set(secondsUntil(expiry.root()));
            signing.set(secondsUntil(expiry.signing()));
        }
        metrics.gaugeFamily("praetor.mesh.ca_failing")
                .replace(server.meshCa().error() == null ? Map.of() : Map.of(List.of(), 1.0));
        metrics.gaugeFamily("praetor.mesh.inline_certificate.expiry")
                .replace(gatewayExpiry()
                        .map(first -> Map.of(List.<Label>of(), secondsUntil(first)))
                        .orElse(Map.of()));
    }

    private Optional<Instant> gatewayExpiry() {
        if (!server.consensus().leadership().leading()) {
            return Optional.empty();
        }
        StateSnapshot state = server.consensus().snapshot();
        long changed = Math.max(state.floor(), state.table(ConfigTables.ENTRIES).lastChange());
        if (changed != parsedAt) {
            parsedAt = changed;
            gatewayExpiry =
                    GatewayCertificates.expiries(state).values().stream().min(Comparator.naturalOrder());
        }
        return gatewayExpiry;
    }

    private double secondsUntil(Instant expiry) {
        return (double) Duration.between(Instant.ofEpochMilli(server.clock().wallMillis()), expiry)
                .toSeconds();
    }
}
