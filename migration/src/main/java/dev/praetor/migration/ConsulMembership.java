package dev.praetor.migration;

import dev.praetor.gossip.MemberStatus;
import dev.praetor.migration.preflight.RpcPreflight;
import dev.praetor.migration.standby.ConsulServers;
import dev.praetor.model.acl.ACLAuthorizationResponse;
import dev.praetor.model.acl.RemoteACLAuthorizationRequest;
import dev.praetor.model.acl.rule.ACLAuthorizationRequest;
import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.operator.RaftServer;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.OperatorMethods;
import dev.praetor.protocol.settings.Enrollment;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.module.ServerContext;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds Consul's servers, and checks that they can be taken over. Thread-safe. */
final class ConsulMembership {

    static final Duration RPC_TIMEOUT = Duration.ofSeconds(10);

    private final ConsulServers consul;
    private final ServerContext context;

    ConsulMembership(ConsulServers consul, ServerContext context) {
        this.consul = consul;
        this.context = context;
    }

    /** Returns the names of the servers that have not left. */
    List<String> names() {
        return consul.members().stream()
                .filter(member -> member.status() != MemberStatus.LEFT)
                .map(ServerMember::name)
                .sorted()
                .toList();
    }

    /** Finds a live server by its ID. Raft messages do not name their receiver, and a recorded address may be reused. */
    ServerAddress locate(ConsulServerLog server) throws IOException {
        return alive().stream()
                .filter(member -> member.id().equals(server.id()))
                .findFirst()
                .orElseThrow(() -> new IOException("not alive in the LAN pool"))
                .rpcAddress();
    }

    /** Runs the preflight and returns the voters. Blocks. */
    List<ConsulServerLog> check(String token) throws IOException {
        List<ServerMember> servers = alive();
        if (servers.isEmpty()) {
            throw new IOException("no Consul server is alive in the LAN pool; join Consul's datacenter first");
        }
        boolean enrollsInSecondary = !context.isPrimaryDatacenter()
                && !context.settings().connect().enrollment().equals(Enrollment.NONE);
        Optional<String> refusal = RpcPreflight.refusal(
                context.pools(), context.datacenter(), enrollsInSecondary, token, new RpcPreflight.Calls() {
                    @Override
                    public <Q, R> R call(Method<Q, R> method, Q request) throws IOException {
                        return query(servers.getFirst().rpcAddress(), method, request);
                    }
                });
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
        rejectLaxerDefaultPolicy(servers.getFirst().rpcAddress());
        for (ServerMember server : servers) {
            if (peers(server.rpcAddress(), token)
                    .noneMatch(peer -> peer.id().equals(context.settings().nodeId()))) {
                throw new IOException("the Consul server " + server.name() + " does not list "
                        + context.settings().nodeName() + " as a Raft peer yet; try again");
            }
        }
        return servers.stream()
                .map(server -> new ConsulServerLog(server.id(), server.name(), server.raftAddress(), 0, 0))
                .toList();
    }

    /** No RPC reports Consul's default policy, so this tests whether the anonymous token may write anything. */
    private void rejectLaxerDefaultPolicy(ServerAddress server) throws IOException {
        if (!context.settings().acl().enabled() || !context.settings().acl().allowByDefault()) {
            return;
        }
        List<ACLAuthorizationRequest> writes = Stream.of(
                        "agent", "event", "key", "keyring", "node", "operator", "query", "service", "session")
                .map(resource ->
                        new ACLAuthorizationRequest(resource, context.settings().nodeId(), "write"))
                .toList();
        var anonymous =
                new RemoteACLAuthorizationRequest(context.datacenter(), writes, new QueryOptionsBuilder().build());
        if (query(server, AclMethods.AUTHORIZE, anonymous).stream().noneMatch(ACLAuthorizationResponse::allow)) {
            throw new IOException(
                    "acl.default_policy is \"allow\" on " + context.settings().nodeName()
                            + ", but Consul denies anonymous writes; set it to \"deny\" on every standby");
        }
    }

    /** Returns the IDs of the voters in a server's own configuration. Blocks. */
    Set<String> voters(ServerAddress server, String token) throws IOException {
        return peers(server, token)
                .filter(RaftServer::voter)
                .map(RaftServer::id)
                .collect(Collectors.toSet());
    }

    private Stream<RaftServer> peers(ServerAddress server, String token) throws IOException {
        DCSpecificRequest request = new DCSpecificRequest(
                context.datacenter(),
                null,
                QuerySourceCodec.ZERO,
                "",
                new QueryOptionsBuilder().token(token).allowStale(true).build());
        List<RaftServer> peers =
                query(server, OperatorMethods.RAFT_GET_CONFIGURATION, request).servers();
        return peers == null ? Stream.empty() : peers.stream();
    }

    private <Q, R> R query(ServerAddress server, Method<Q, R> method, Q request) throws IOException {
        try {
            return consul.call(server, method, request, RPC_TIMEOUT);
        } catch (IOException failure) {
            throw new IOException(
                    method.name() + " failed on " + server.nodeName() + ": " + failure.getMessage(), failure);
        }
    }

    private List<ServerMember> alive() {
        return consul.members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .toList();
    }
}
