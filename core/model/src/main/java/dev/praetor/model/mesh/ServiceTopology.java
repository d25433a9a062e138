package dev.praetor.model.mesh;

import dev.praetor.base.Lists;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.ServiceSummaries;
import dev.praetor.model.catalog.ServiceSummary;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The instances and proxies of a service's upstreams and downstreams. The maps are keyed by service name.
 *
 * @param transparentProxy whether the service has proxies and all of them are transparent
 * @param upstreamSources why each upstream is listed; one of this record's constants
 */
@GoStruct("ServiceTopology")
public record ServiceTopology(
        @Nullable List<CheckServiceNode> upstreams,
        @Nullable List<CheckServiceNode> downstreams,
        @Nullable Map<String, IntentionDecision> upstreamDecisions,
        @Nullable Map<String, IntentionDecision> downstreamDecisions,
        String metricsProtocol,
        boolean transparentProxy,
        @Nullable Map<String, String> upstreamSources,
        @Nullable Map<String, String> downstreamSources,
        @Addition @Nullable List<ServiceSummary> upstreamSummaries,
        @Addition @Nullable List<ServiceSummary> downstreamSummaries) {

    public static final String REGISTRATION = "proxy-registration";
    public static final String SPECIFIC_INTENTION = "specific-intention";
    public static final String WILDCARD_INTENTION = "wildcard-intention";
    public static final String DEFAULT_ALLOW = "default-allow";

    /** An upstream without instances that a router, splitter or resolver defines. */
    public static final String ROUTING_CONFIG = "routing-config";

    /** Returns this topology with summaries in place of its instances. Idempotent. */
    public ServiceTopology summarized() {
        return upstreamSummaries != null
                ? this
                : ServiceTopologyBuilder.from(this)
                        .upstreams(null)
                        .downstreams(null)
                        .upstreamSummaries(summaries(upstreams))
                        .downstreamSummaries(summaries(downstreams))
                        .build();
    }

    /** A server may list a native instance twice. */
    private static List<ServiceSummary> summaries(@Nullable List<CheckServiceNode> instances) {
        return ServiceSummaries.of(Lists.orEmpty(instances).stream().distinct().toList());
    }
}
