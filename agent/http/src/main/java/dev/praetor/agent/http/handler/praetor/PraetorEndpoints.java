package dev.praetor.agent.http.handler.praetor;

import static dev.praetor.agent.http.Endpoint.DATACENTER;
import static dev.praetor.agent.http.Endpoint.READ;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Routes;
import dev.praetor.model.acl.rule.ACLAuthorizationRequest;
import dev.praetor.model.backup.BackupReport;
import dev.praetor.model.backup.BackupStatus;
import dev.praetor.model.explain.ExplainedAccess;
import dev.praetor.model.explain.HealthExplanation;
import dev.praetor.model.explain.ListingExplanation;
import dev.praetor.model.feature.FeatureUsage;
import dev.praetor.model.recovery.RecoveryConfirmation;
import dev.praetor.model.recovery.RecoveryPlan;
import dev.praetor.model.recovery.RecoveryResult;
import dev.praetor.model.replicas.ReplicaReport;
import dev.praetor.model.search.SearchResult;
import java.util.Map;

/** {@code /v1/praetor}. */
public final class PraetorEndpoints {

    private PraetorEndpoints() {}

    public static void register(Routes routes, Api api) {
        PraetorCalls calls = new PraetorCalls(api);
        SyncEndpoint.register(routes, api);
        new CandidateEndpoints(api).register(routes);
        routes.get("/v1/praetor/openapi.json", "Describe the HTTP API in OpenAPI 3.1")
                .returns(Map.class)
                .onWorker()
                .handler(new OpenApiRead());
        routes.get("/v1/praetor/features", "List the available features, or read the cluster version")
                .query(READ, "used")
                .returns(String[].class, FeatureUsage.class)
                .handler(new ListFeatures(api));
        routes.put("/v1/praetor/finish-upgrade", "Raise the cluster version")
                .query(DATACENTER)
                .returns(boolean.class)
                .handler(new FinishUpgrade(calls));
        routes.get("/v1/praetor/backup", "List the status of scheduled snapshots")
                .query(READ)
                .returns(BackupStatus[].class)
                .handler(new BackupEndpoint(calls));
        routes.put("/v1/praetor/backup", "Report the status of a snapshot agent")
                .query(DATACENTER)
                .body(BackupReport.class)
                .returns(boolean.class)
                .handler(new BackupEndpoint(calls));
        routes.get("/v1/praetor/backup-owner", "Read the ID that marks this cluster's snapshots")
                .query(DATACENTER, "stale")
                .returns(String.class)
                .handler(new BackupEndpoint(calls)::owner);
        routes.get("/v1/praetor/recover", "Plan a recovery from lost quorum")
                .query(DATACENTER)
                .returns(RecoveryPlan.class)
                .handler(new Recover(calls));
        routes.put("/v1/praetor/recover", "Recover from lost quorum")
                .query(DATACENTER)
                .body(RecoveryConfirmation.class)
                .returns(RecoveryResult.class)
                .handler(new Recover(calls));
        routes.get("/v1/praetor/replicas", "Read the last comparison of the servers' states")
                .query(DATACENTER, "stale")
                .returns(ReplicaReport.class)
                .handler(new Replicas(calls));
        routes.put("/v1/praetor/replicas", "Compare the servers' states")
                .query(DATACENTER)
                .returns(ReplicaReport.class)
                .handler(new Replicas(calls));
        new MigrationRoutes(calls).register(routes);
        routes.get("/v1/praetor/search", "Search keys, values, the catalog and sessions")
                .requiredQuery("q=TEXT")
                .query(READ, "in=KINDS limit=N after=CURSOR")
                .returns(SearchResult.class)
                .handler(new Search(calls));
        routes.get("/v1/praetor/explain/health", "Explain failing checks")
                .query(READ, "service=NAME node=NODE id=ID")
                .returns(HealthExplanation.class)
                .handler(new ExplainHealth(calls));
        routes.get("/v1/praetor/explain/listing", "Explain why a node or instance is in the catalog")
                .requiredQuery("node=NODE")
                .query(READ, "id=ID")
                .returns(ListingExplanation.class)
                .handler(new ExplainListing(calls));
        routes.get("/v1/praetor/explain/access", "Explain which rule allows or denies a request")
                .requiredQuery("resource=RULE access=LEVEL")
                .query(READ, "segment=NAME accessor=ID")
                .returns(ExplainedAccess.class)
                .handler(new ExplainAccess(calls));
        routes.post("/v1/praetor/explain/access", "Explain several access decisions")
                .query(READ, "accessor=ID")
                .body(ACLAuthorizationRequest[].class)
                .returns(ExplainedAccess[].class)
                .handler(new ExplainAccess(calls));
        routes.put("/v1/praetor/explain/access", "Explain several access decisions")
                .query(READ, "accessor=ID")
                .body(ACLAuthorizationRequest[].class)
                .returns(ExplainedAccess[].class)
                .handler(new ExplainAccess(calls));
    }
}
