package dev.praetor.agent.http.handler;

import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.http.events.EventStreams;
import dev.praetor.agent.http.handler.ca.CaEndpoints;
import dev.praetor.agent.http.handler.catalog.CatalogEndpoints;
import dev.praetor.agent.http.handler.config.ConfigEndpoints;
import dev.praetor.agent.http.handler.federation.FederationEndpoints;
import dev.praetor.agent.http.handler.health.HealthEndpoints;
import dev.praetor.agent.http.handler.intention.IntentionEndpoints;
import dev.praetor.agent.http.handler.join.JoinEndpoints;
import dev.praetor.agent.http.handler.kv.KvCheck;
import dev.praetor.agent.http.handler.kv.KvEndpoint;
import dev.praetor.agent.http.handler.maintenance.MaintenanceEndpoint;
import dev.praetor.agent.http.handler.operator.FeatureGateEndpoints;
import dev.praetor.agent.http.handler.operator.OperatorEndpoints;
import dev.praetor.agent.http.handler.peering.PeeringEndpoints;
import dev.praetor.agent.http.handler.praetor.HistoryEndpoints;
import dev.praetor.agent.http.handler.praetor.PraetorEndpoints;
import dev.praetor.agent.http.handler.query.QueryEndpoints;
import dev.praetor.agent.http.handler.removal.RemoveEndpoint;
import dev.praetor.agent.http.handler.session.SessionEndpoints;
import dev.praetor.agent.http.handler.status.StatusEndpoints;
import dev.praetor.agent.http.handler.txn.TransactionEndpoint;
import java.util.function.UnaryOperator;

/** Registers all endpoints that are forwarded to the servers. */
public final class ServerEndpoints {
    private ServerEndpoints() {}

    /** Adds the routes. {@code nodeOfInstance} returns the node of a service ID that this agent registers. */
    public static void register(
            Routes routes, Api api, AclGuard guard, EventStreams streams, UnaryOperator<String> nodeOfInstance) {
        KvEndpoint.register(routes, api, streams, nodeOfInstance);
        KvCheck.register(routes, api, guard);
        SessionEndpoints.register(routes, api);
        QueryEndpoints.register(routes, api);
        ConfigEndpoints.register(routes, api);
        IntentionEndpoints.register(routes, api);
        TransactionEndpoint.register(routes, api);
        CatalogEndpoints.register(routes, api, guard);
        HealthEndpoints.register(routes, api, streams);
        StatusEndpoints.register(routes, api);
        OperatorEndpoints.register(routes, api);
        FeatureGateEndpoints.register(routes, guard);
        JoinEndpoints.register(routes, api);
        RemoveEndpoint.register(routes, api);
        MaintenanceEndpoint.register(routes, api, nodeOfInstance);
        CaEndpoints.register(routes, api);
        FederationEndpoints.register(routes, api);
        PeeringEndpoints.register(routes, api);
        PraetorEndpoints.register(routes, api);
        HistoryEndpoints.register(routes, api, streams);
    }
}
