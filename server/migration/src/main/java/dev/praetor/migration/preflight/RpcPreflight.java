package dev.praetor.migration.preflight;

import dev.praetor.base.Lists;
import dev.praetor.gossip.Pool;
import dev.praetor.migration.standby.ConsulServers;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.config.ConfigEntryQuery;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.federation.FederationState;
import dev.praetor.model.federation.IndexedFederationStates;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DatacentersRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.FederationMethods;
import dev.praetor.protocol.settings.Enrollment;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.module.ServerContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link Preflight} checks on a Praetor server. The rehearsal checks the snapshot.
 *
 * @param server the Consul server to query
 */
public record RpcPreflight(ServerContext context, ConsulServers consul, ServerAddress server) {

    /**
     * Blocks until the checks have passed.
     *
     * @throws IOException if the datacenter cannot be taken over, or a check cannot run
     */
    public void check(String token) throws IOException {
        List<LanAgent> agents = members(context.pools().lan());
        // Another release may not understand the calls.
        require(Preflight.version(agents, members(context.pools().wan())));
        QueryOptions options = new QueryOptionsBuilder().token(token).build();
        var request = new DCSpecificRequest(context.datacenter(), null, QuerySourceCodec.ZERO, "", options);
        String provider = caProvider(request);
        boolean enrollsInSecondary = !context.isPrimaryDatacenter()
                && !context.settings().connect().enrollment().equals(Enrollment.NONE);
        require(
                Preflight.servers(agents, consul.peers(server, options)),
                Preflight.standbys(agents),
                Preflight.wanPool(
                        consul.query(server, CatalogMethods.LIST_DATACENTERS, new DatacentersRequest(options)),
                        agents,
                        members(context.pools().wan())),
                Preflight.ca(provider),
                Preflight.topology(peersThroughGateways(options), enrollsInSecondary && provider.equals("consul")),
                Preflight.federation(gatewayMeta(consul.query(server, FederationMethods.LIST, request))));
    }

    private static void require(Finding... findings) throws IOException {
        Optional<String> refusal = Preflight.refusal(List.of(findings));
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
    }

    private static List<LanAgent> members(@Nullable Pool pool) {
        return pool == null
                ? List.of()
                : pool.members().stream()
                        .map(member -> new LanAgent(member.name(), member.tags(), member.status()))
                        .toList();
    }

    private boolean peersThroughGateways(QueryOptions options) throws IOException {
        ConfigEntryQuery query = new ConfigEntryQuery("mesh", "mesh", context.datacenter(), options);
        return consul.query(server, ConfigMethods.GET, query).entry() instanceof MeshConfigEntry mesh
                && mesh.peering() != null
                && mesh.peering().peerThroughMeshGateways();
    }

    private String caProvider(DCSpecificRequest request) throws IOException {
        try {
            return consul.query(server, ConnectCaMethods.CONFIGURATION_GET, request)
                    .provider();
        } catch (IOException failure) {
            if (ErrorCode.of(failure) == ErrorCode.MESH_DISABLED) {
                return "";
            }
            throw failure;
        }
    }

    private static List<Map<String, String>> gatewayMeta(IndexedFederationStates federation) {
        List<Map<String, String>> meta = new ArrayList<>();
        for (FederationState state : Lists.orEmpty(federation.states())) {
            for (CheckServiceNode gateway : Lists.orEmpty(state.meshGateways())) {
                NodeService service = gateway.service();
                if (service != null && service.meta() != null) {
                    meta.add(service.meta());
                }
            }
        }
        return meta;
    }
}
