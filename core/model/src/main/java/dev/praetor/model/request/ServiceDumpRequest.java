package dev.praetor.model.request;

import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * A read of all service instances, or of those of a kind.
 *
 * @param summary if set, the server returns that summary instead of the instances. Consul's servers ignore
 *     it, so the caller must be able to compute the summary too
 */
@GoStruct("ServiceDumpRequest")
public record ServiceDumpRequest(
        String datacenter,
        String serviceKind,
        boolean useServiceKind,
        boolean nodesOnly,
        QuerySource source,
        String peerName,
        @Inline QueryOptions options,
        @Addition String summary)
        implements AddressedRead {

    /** A summary of each service. */
    public static final String SERVICES = "services";

    /** The same, with the instances that decide each service's state. */
    public static final String SERVICES_WITH_INSTANCES = "services-with-instances";

    /** The number of services and nodes in each state of health. It ignores the kind, the peer and the filter. */
    public static final String HEALTH = "health";

    /** Creates a read of the instances themselves. */
    public ServiceDumpRequest(
            String datacenter,
            String serviceKind,
            boolean useServiceKind,
            boolean nodesOnly,
            QuerySource source,
            String peerName,
            QueryOptions options) {
        this(datacenter, serviceKind, useServiceKind, nodesOnly, source, peerName, options, "");
    }
}
