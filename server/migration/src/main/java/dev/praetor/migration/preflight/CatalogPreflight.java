package dev.praetor.migration.preflight;

import dev.praetor.base.Lists;
import dev.praetor.gossip.Member;
import dev.praetor.migration.standby.ConsulServers;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.migration.ServerRegistrations;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.module.ServerContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Runs the {@link Warnings} about the catalog on a Praetor server. Blocks. */
public record CatalogPreflight(ServerContext context, ConsulServers consul) {

    /** Returns the findings for Consul's servers, of which there must be at least one. */
    public List<Finding> check(List<ServerMember> servers, String token) throws IOException {
        ServerAddress source = servers.getFirst().rpcAddress();
        QueryOptions options = new QueryOptionsBuilder().token(token).build();
        List<ServerRegistrations> registrations = new ArrayList<>();
        for (ServerMember server : servers) {
            var node = new NodeSpecificRequest(context.datacenter(), server.name(), "", false, options);
            registrations.add(ServerRegistrations.of(
                    server.name(),
                    consul.query(source, CatalogMethods.NODE_SERVICE_LIST, node)
                            .nodeServices()
                            .servicesOf(server.name()),
                    Lists.orEmpty(consul.query(source, HealthMethods.NODE_CHECKS, node)
                            .healthChecks())));
        }
        var all = new DCSpecificRequest(context.datacenter(), null, QuerySourceCodec.ZERO, "", options);
        List<Node> nodes = Lists.orEmpty(
                consul.query(source, CatalogMethods.LIST_NODES, all).nodes());
        return List.of(
                Warnings.services(registrations),
                Warnings.locality(
                        nodes,
                        context.pools().lan().members().stream()
                                .map(Member::name)
                                .collect(Collectors.toSet())));
    }
}
