package dev.praetor.agent.central;

import dev.praetor.agent.local.CentralStatus;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.Origin;
import dev.praetor.model.central.CentralConfig;
import dev.praetor.model.central.ServiceConfigRequest;
import dev.praetor.model.central.ServiceConfigRequestBuilder;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the central configuration of a proxy or gateway. Instances with equal queries share a watch.
 *
 * @param token the registration's token; if empty, the origin decides which agent token applies
 */
record DefaultsQuery(ServiceConfigRequest request, String token, Origin origin) {

    /** Returns a service's query, or {@code null} if it does not exist or does not use central configuration. */
    static @Nullable DefaultsQuery of(@Nullable LocalService local) {
        return local == null || local.central() == CentralStatus.UNUSED
                ? null
                : new DefaultsQuery(CentralConfig.request(local.definition()), local.token(), local.origin());
    }

    /** Returns the request with the given options. */
    ServiceConfigRequest with(QueryOptions options, String datacenter, String secret) {
        return ServiceConfigRequestBuilder.from(request)
                .datacenter(datacenter)
                .options(QueryOptionsBuilder.from(options).token(secret).build())
                .build();
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "DefaultsQuery[" + request.name() + "]";
    }
}
