package dev.praetor.agent.http.handler.operator;

import static dev.praetor.agent.http.Endpoint.DATACENTER;
import static dev.praetor.agent.http.Endpoint.READ;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.DatacenterRead;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.operator.AutopilotConfigCodec;
import dev.praetor.model.operator.KeyringResponse;
import dev.praetor.model.operator.RaftConfigurationResponse;
import dev.praetor.model.operator.RaftConfigurationResponseCodec;
import dev.praetor.model.operator.Usage;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.OperatorMethods;

/** {@code /v1/operator} (http-api.md rows 111 to 122). */
public final class OperatorEndpoints {
    private OperatorEndpoints() {}

    public static void register(Routes routes, Api api) {
        Handler members = new DatacenterRead<>(
                api,
                OperatorMethods.RAFT_GET_CONFIGURATION,
                found -> Response.json(JsonWriter.encode(found, RaftConfigurationResponseCodec.INSTANCE)));
        Handler read = new DatacenterRead<>(
                api,
                OperatorMethods.AUTOPILOT_GET_CONFIGURATION,
                found -> Response.json(JsonWriter.encode(found, AutopilotConfigCodec.INSTANCE)));
        Handler write = new AutopilotConfigurationWrite(api);
        Handler keyring = new Keyring(api);
        routes.get("/v1/operator/raft/configuration", "List Raft peers and their roles")
                .query(READ)
                .returns(RaftConfigurationResponse.class)
                .handler(members);
        routes.delete("/v1/operator/raft/peer", "Remove a Raft peer")
                .query(DATACENTER, "id=ID address=ADDRESS")
                .handler(new RaftPeerDelete(api));
        routes.post("/v1/operator/raft/transfer-leader", "Transfer leadership")
                .query("id=ID")
                .returnsField("Success", boolean.class)
                .handler(new LeaderTransfer(api));
        routes.get("/v1/operator/keyring", "List gossip keys")
                .query("relay-factor=N local-only=BOOL")
                .returns(KeyringResponse[].class)
                .handler(keyring);
        routes.post("/v1/operator/keyring", "Install a gossip key")
                .query("relay-factor=N")
                .body(KeyringArgs.class)
                .handler(keyring);
        routes.put("/v1/operator/keyring", "Make a gossip key primary")
                .query("relay-factor=N")
                .body(KeyringArgs.class)
                .handler(keyring);
        routes.delete("/v1/operator/keyring", "Remove a gossip key")
                .query("relay-factor=N")
                .body(KeyringArgs.class)
                .handler(keyring);
        routes.get("/v1/operator/usage", "Count nodes, services and instances")
                .query("global stale consistent index=INDEX wait=DURATION")
                .returns(Usage.class)
                .handler(new UsageRead(api));
        routes.get("/v1/operator/autopilot/configuration", "Read Autopilot's configuration")
                .query(READ)
                .returns(AutopilotConfig.class)
                .handler(read);
        routes.put("/v1/operator/autopilot/configuration", "Configure Autopilot")
                .query(DATACENTER, "cas=INDEX")
                .body(AutopilotConfig.class)
                .returns(boolean.class)
                .handler(write);
        routes.get("/v1/operator/autopilot/health", "Read the servers' health")
                .query(READ)
                .returns(AutopilotHealthJson.class)
                .handler(new DatacenterRead<>(api, OperatorMethods.SERVER_HEALTH, AutopilotHealthJson::response));
        routes.get("/v1/operator/autopilot/state", "Read Autopilot's state")
                .query(READ)
                .returns(AutopilotStateJson.class)
                .handler(new DatacenterRead<>(api, OperatorMethods.AUTOPILOT_STATE, AutopilotStateJson::response));
    }
}
