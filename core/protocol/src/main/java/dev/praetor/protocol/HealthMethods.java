package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Resource.NODE;
import static dev.praetor.model.acl.rule.Resource.SERVICE;
import static dev.praetor.protocol.PermissionRule.check;
import static dev.praetor.protocol.PermissionRule.filter;

import dev.praetor.model.catalog.AllHealthRequest;
import dev.praetor.model.catalog.AllHealthRequestCodec;
import dev.praetor.model.catalog.HealthPage;
import dev.praetor.model.catalog.HealthPageCodec;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedCheckServiceNodesCodec;
import dev.praetor.model.catalog.IndexedHealthChecks;
import dev.praetor.model.catalog.IndexedHealthChecksCodec;
import dev.praetor.model.request.ChecksInStateRequest;
import dev.praetor.model.request.ChecksInStateRequestCodec;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.NodeSpecificRequestCodec;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestCodec;

/** The {@code Health.*} RPC methods (wire-rpc.md section 5). */
public final class HealthMethods {

    /** Lists a service's instances with their nodes and checks. */
    public static final Method<ServiceSpecificRequest, IndexedCheckServiceNodes> SERVICE_NODES = new Method<>(
            "Health.ServiceNodes",
            PermissionRules.of(check(SERVICE, READ), filter(NODE), filter(SERVICE)),
            RateClass.READ,
            MethodMetrics.NONE.withCacheType("health-services").withServiceQueries("health"),
            Routing.read(),
            ServiceSpecificRequestCodec.INSTANCE,
            IndexedCheckServiceNodesCodec.INSTANCE);

    /** Lists a service's checks. */
    public static final Method<ServiceSpecificRequest, IndexedHealthChecks> SERVICE_CHECKS = new Method<>(
            "Health.ServiceChecks",
            PermissionRules.of(filter(NODE), filter(SERVICE)),
            RateClass.READ,
            Routing.read(),
            ServiceSpecificRequestCodec.INSTANCE,
            IndexedHealthChecksCodec.INSTANCE);

    /** Lists the checks of a node and its services. */
    public static final Method<NodeSpecificRequest, IndexedHealthChecks> NODE_CHECKS = new Method<>(
            "Health.NodeChecks",
            PermissionRules.of(filter(NODE), filter(SERVICE)),
            RateClass.READ,
            Routing.read(),
            NodeSpecificRequestCodec.INSTANCE,
            IndexedHealthChecksCodec.INSTANCE);

    /** Lists the checks in a given state. */
    public static final Method<ChecksInStateRequest, IndexedHealthChecks> CHECKS_IN_STATE = new Method<>(
            "Health.ChecksInState",
            PermissionRules.of(filter(NODE), filter(SERVICE)),
            RateClass.READ,
            Routing.read(),
            ChecksInStateRequestCodec.INSTANCE,
            IndexedHealthChecksCodec.INSTANCE);

    /** Lists the instances of all services with their nodes and checks. */
    public static final Method<AllHealthRequest, HealthPage> ALL = new Method<>(
            "Praetor.Health",
            PermissionRules.of(filter(NODE), filter(SERVICE)),
            RateClass.READ,
            Routing.read(),
            AllHealthRequestCodec.INSTANCE,
            HealthPageCodec.INSTANCE);

    private HealthMethods() {}
}
