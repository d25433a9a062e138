package dev.praetor.mesh.ads;

import dev.praetor.model.operator.ServiceUsage;
import dev.praetor.server.ServerNode;
import dev.praetor.server.autopilot.AutopilotOverview;
import dev.praetor.state.catalog.CountUsage;
import java.util.Map;
import java.util.Objects;

/**
 * The size of a datacenter's mesh, from which a server derives its share of the streams that any server could serve.
 *
 * @param proxies the proxies and gateways in the catalog
 * @param servers the servers that clients may use
 */
public record Fleet(int proxies, int servers) {

    /** At most one in this many streams is moved at a time. */
    private static final int STEP_DIVISOR = 20;

    public static Fleet of(ServerNode server) {
        ServiceUsage usage = new CountUsage().run(server.consensus().snapshot()).value();
        int proxies = Objects.requireNonNull(usage.connectServiceInstances()).entrySet().stream()
                .filter(kind -> !kind.getKey().equals("connect-native"))
                .mapToInt(Map.Entry::getValue)
                .sum();
        long ready = server.serverHealth().servers().values().stream()
                .filter(AutopilotOverview.Server::isReady)
                .count();
        return new Fleet(proxies, (int) ready);
    }

    /** Returns an even share plus 10%, rounded up. */
    int share() {
        return (int) Math.ceilDiv(proxies * 11L, Math.max(servers, 1) * 10L);
    }

    /** Returns how many of a server's movable streams to end now. */
    int toMove(int streams) {
        return servers < 2 ? 0 : Math.clamp(streams - share(), 0, Math.ceilDiv(streams, STEP_DIVISOR));
    }
}
