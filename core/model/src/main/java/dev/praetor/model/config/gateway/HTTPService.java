package dev.praetor.model.config.gateway;

import dev.praetor.model.config.entry.UpstreamLimits;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A weighted destination of an HTTP route.
 *
 * @param weight null if a submitted entry omits it, which differs from 0; always set in a stored entry
 */
@GoStruct("HTTPService")
public record HTTPService(
        String name,
        @Nullable Integer weight,
        HTTPFilters filters,
        HTTPResponseFilters responseFilters,

        @Addition(json = true) @OmitEmpty @Key("TLS") @Nullable
        GatewayServiceTLSConfig tls,

        @Addition(json = true) @OmitEmpty @Nullable UpstreamLimits limits)
        implements RouteService {

    /**
     * Returns the services of a rule with the weights that apply. An omitted or negative weight counts as 1. So do the
     * weights if all are 0, because Consul's Go client sends 0 for a weight that is not set.
     */
    public static List<HTTPService> withEffectiveWeights(List<HTTPService> services) {
        boolean allZero = services.stream().allMatch(service -> service.share() == 0);
        return services.stream()
                .map(service -> HTTPServiceBuilder.from(service)
                        .weight(allZero ? 1 : service.share())
                        .build())
                .toList();
    }

    /** Returns the weight, or 1 if it is omitted or negative. */
    public int share() {
        return weight == null || weight < 0 ? 1 : weight;
    }
}
