package dev.praetor.envoy.outbound;

import dev.praetor.base.Digests;
import dev.praetor.envoy.input.Input;
import dev.praetor.model.chain.ChainOverrides;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;

/** The upstream through which Envoy sends its metrics to a telemetry collector in the mesh. */
public final class TelemetryCollector {

    static final String SERVICE = "consul-telemetry-collector";

    private TelemetryCollector() {}

    /** Returns the Unix socket on which a proxy listens for its own metrics. */
    public static String socketPath(String directory, String proxyId) {
        byte[] hash = Digests.of("SHA-1").digest(("default_" + proxyId).getBytes(StandardCharsets.UTF_8));
        return Path.of(directory, Base64.getUrlEncoder().withoutPadding().encodeToString(hash) + ".sock")
                .normalize()
                .toString();
    }

    /** The protocol is gRPC, but does not override the chain's, which would change the cluster's name. */
    static ServiceUpstream upstream(Caller caller) {
        Input.Chain chain = new Input.Chain(SERVICE, caller.datacenter(), ChainOverrides.NONE);
        return new ServiceUpstream(SERVICE, chain, UpstreamSettings.defaults("grpc", ""), caller);
    }
}
