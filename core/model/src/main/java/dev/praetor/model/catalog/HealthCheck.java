package dev.praetor.model.catalog;

import dev.praetor.model.filter.Filterable;
import dev.praetor.model.filter.NotFilterable;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.GoType;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node or service health check (http-api.md 3.5).
 *
 * @param checkId unique within the node
 * @param status {@code passing}, {@code warning} or {@code critical}; the catalog accepts any string
 * @param output the latest output, as free text
 * @param serviceId empty for a node check
 * @param serviceTags null is encoded as null, but {@code catalog} and {@code health} return an empty list instead
 * @param interval a Go duration; informational only, like the timeout
 * @param exposedPort the proxy port through which the check runs, or 0
 * @param definition how external monitors should run the check; empty for checks that agents run
 */
@Filterable
@GoStruct("HealthCheck")
public record HealthCheck(
        String node,
        @GoType("types.CheckID") @Key("CheckID") String checkId,
        String name,
        String status,
        String notes,
        String output,
        @Key("ServiceID") String serviceId,
        String serviceName,
        @Nullable List<String> serviceTags,
        String type,
        String interval,
        String timeout,
        int exposedPort,
        @OmitEmpty String peerName,
        @NotFilterable HealthCheckDefinition definition,
        @Inline RaftIndex raftIndex) {

    public static final String PASSING = "passing";
    public static final String WARNING = "warning";
    public static final String CRITICAL = "critical";

    /** A status that only summaries report. The check that marks maintenance is itself {@link #CRITICAL}. */
    public static final String MAINTENANCE = "maintenance";

    /** The ID of the node check that reflects whether the node's agent is alive in gossip. */
    public static final String SERF_HEALTH = "serfHealth";

    /** The ID of the check that puts a node into maintenance mode. */
    public static final String NODE_MAINTENANCE = "_node_maintenance";

    /** Precedes the service ID in the ID of the check that puts a service instance into maintenance mode. */
    public static final String SERVICE_MAINTENANCE = "_service_maintenance:";

    /** Precedes a check's ID in the ID of the critical check that keeps traffic away while that check is suspect. */
    public static final String SUSPICION = "_suspect:";

    /** Whether this row only marks another check as suspect. It steers traffic, and must have no other effect. */
    public boolean isSuspicion() {
        return checkId.startsWith(SUSPICION);
    }

    public boolean isMaintenance() {
        return isMaintenance(checkId);
    }

    /** Whether a check ID is that of a drain, which an operator starts and ends and no probe reports. */
    public static boolean isMaintenance(String checkId) {
        return checkId.equals(NODE_MAINTENANCE) || checkId.startsWith(SERVICE_MAINTENANCE);
    }

    public boolean isPassing() {
        return status.equals(PASSING);
    }

    public boolean isCritical() {
        return status.equals(CRITICAL);
    }
}
