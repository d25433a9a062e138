package dev.praetor.agent.join;

import dev.praetor.agent.cluster.PeerPortTag;
import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.tls.AgentTls;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.auth.Permissions;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * {@code GET /v1/praetor/grpc}: tells {@code connect envoy} how to reach an enrolled agent. Any valid token may read it,
 * because proxies lack the {@code agent:read} that {@code agent/self} needs.
 */
public record GrpcAddressEndpoint(RuntimeConfig config, AgentTls tls, Supplier<Pools> pools) {

    public void register(Routes routes, AclGuard guard) {
        routes.get("/v1/praetor/grpc", "Read the agent's gRPC addresses and CA")
                .returnsMapOf(String.class)
                .handler(guard.withPermissions(_ -> permissions -> Reply.of(respond(permissions))));
    }

    private Response respond(Permissions permissions) {
        if (CredentialFiles.of(config) == null) {
            return Response.text(404, "This agent was not set up with init or join");
        }
        if (!permissions.hasToken()) {
            permissions.require(Resource.AGENT, Access.READ, config.node().name());
        }
        NetworkConfig network = config.network();
        boolean usesClusterCa = config.tls()
                .grpc()
                .certificateFile()
                .equals(config.tls().internalRpc().certificateFile());
        return Response.json(JsonWriter.encode(
                Map.of(
                        "Plaintext",
                        target("", network.grpc(), network.ports().grpc()),
                        "TLS",
                        target("https://", network.grpcTls(), network.ports().grpcTls()),
                        "ClosedToPeers",
                        String.join(", ", PeerPortTag.servers(pools.get().lan())),
                        "CA",
                        usesClusterCa ? String.join("", tls.internalCas()) : ""),
                Codecs.ANY));
    }

    /** Returns a value for {@code -grpc-addr} on this machine, or an empty string if the port is closed. */
    private static String target(String scheme, List<String> addresses, int port) {
        if (addresses.isEmpty()) {
            return "";
        }
        String address = addresses.getFirst();
        return address.startsWith("unix://")
                ? address
                : scheme + GoHostPort.join(GoAddress.of(address).isAnyLocalAddress() ? "localhost" : address, port);
    }
}
