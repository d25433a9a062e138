package dev.praetor.server.probe;

import dev.praetor.check.CheckTypeBuilder;
import dev.praetor.check.Probe;
import dev.praetor.check.ProbeBuilder;
import dev.praetor.check.StoredChecks;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckDefinition;
import dev.praetor.model.catalog.Node;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the checks of external nodes from their catalog rows, with consul-esm's conventions. Pure. */
final class ExternalDefinitions {

    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(30);

    private ExternalDefinitions() {}

    static boolean isExternal(@Nullable Node node) {
        Map<String, String> meta = node == null ? null : node.meta();
        return meta != null && "true".equals(meta.get("external-node"));
    }

    static boolean hasTarget(@Nullable HealthCheck check) {
        if (check == null) {
            return false;
        }
        HealthCheckDefinition definition = check.definition();
        return !(definition.http().isEmpty()
                && definition.tcp().isEmpty()
                && definition.udp().isEmpty()
                && definition.grpc().isEmpty()
                && definition.h2Ping().isEmpty());
    }

    /** Returns the definition as {@link StoredChecks} encodes it, without fields that need a local agent. */
    static String encode(HealthCheckDefinition definition) {
        Probe probe = new ProbeBuilder()
                .http(definition.http())
                .header(definition.header())
                .method(definition.method())
                .body(definition.body())
                .tcp(definition.tcp())
                .tcpUseTLS(definition.tcpUseTLS())
                .udp(definition.udp())
                .grpc(definition.grpc())
                .grpcUseTLS(definition.grpcUseTLS())
                .h2Ping(definition.h2Ping())
                .h2PingUseTLS(definition.h2PingUseTLS())
                .tlsServerName(definition.tlsServerName())
                .tlsSkipVerify(definition.tlsSkipVerify())
                .interval(definition.interval().isPositive() ? definition.interval() : DEFAULT_INTERVAL)
                .timeout(definition.timeout())
                .outputMaxSize(Math.clamp(definition.outputMaxSize(), 0, Integer.MAX_VALUE))
                .build();
        return StoredChecks.encode(new CheckTypeBuilder()
                .disableRedirects(definition.disableRedirects())
                .probe(probe)
                .build());
    }
}
