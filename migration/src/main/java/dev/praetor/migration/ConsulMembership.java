package dev.praetor.migration;

import dev.praetor.gossip.MemberStatus;
import dev.praetor.migration.preflight.RpcPreflight;
import dev.praetor.migration.standby.ConsulServers;
import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.operator.RaftServer;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.module.ServerContext;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds Consul's servers, and checks that they can be taken over. Thread-safe. */
final class ConsulMembership {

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
        new RpcPreflight(context, consul, servers.getFirst().rpcAddress()).check(token);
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

    /** Returns the IDs of the voters in a server's own configuration. Blocks. */
    Set<String> voters(ServerAddress server, String token) throws IOException {
        return peers(server, token)
                .filter(RaftServer::voter)
                .map(RaftServer::id)
                .collect(Collectors.toSet());
    }

    private Stream<RaftServer> peers(ServerAddress server, String token) throws IOException {
        return consul
                .peers(
                        server,
                        new QueryOptionsBuilder().token(token).allowStale(true).build())
                .stream();
    }

    private List<ServerMember> alive() {
        return consul.members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .toList();
    }
}
