package dev.praetor.migration.preflight;

import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.config.ConfigEntryQuery;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.federation.FederationState;
import dev.praetor.model.federation.IndexedFederationStates;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.FederationMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.OperatorMethods;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs the {@link Preflight} checks on a Praetor server. The rehearsal checks the snapshot. */
public final class RpcPreflight {

    /** Makes a blocking call to a Consul server. A server's error must be among the causes of the exception. */
    public interface Calls {
        <Q, R> R call(Method<Q, R> method, Q request) throws IOException;
    }

    private RpcPreflight() {}

    /**
     * Returns why the datacenter cannot be taken over, if it cannot.
     *
     * @param enrollsInSecondary whether this is a secondary datacenter with auto-encrypt or auto-config
     * @throws IOException if a check cannot run
     */
    public static Optional<String> refusal(
            Pools pools, String datacenter, boolean enrollsInSecondary, String token, Calls consul) throws IOException {
        List<LanAgent> agents = members(pools.lan());
        // Another release may not understand the calls.
        Optional<String> version = Preflight.refusal(List.of(Preflight.version(agents, members(pools.wan()))));
        if (version.isPresent()) {
            return version;
        }
        DCSpecificRequest request = new DCSpecificRequest(
                datacenter,
                null,
                QuerySourceCodec.ZERO,
                "",
                new QueryOptionsBuilder().token(token).build());
        String provider = caProvider(consul, request);
        return Preflight.refusal(List.of(
                Preflight.servers(
                        agents,
                        orEmpty(consul.call(OperatorMethods.RAFT_GET_CONFIGURATION, request)
                                .servers())),
                Preflight.standbys(agents),
                Preflight.ca(provider),
                Preflight.topology(
                        peersThroughGateways(consul, request), enrollsInSecondary && provider.equals("consul")),
                Preflight.federation(gatewayMeta(consul.call(FederationMethods.LIST, request)))));
    }

    private static List<LanAgent> members(@Nullable Pool pool) {
        return pool == null
                ? List.of()
                : pool.members().stream()
                        .map(member -> new LanAgent(member.name(), member.tags(), member.status()))
                        .toList();
    }

    private static boolean peersThroughGateways(Calls consul, DCSpecificRequest request) throws IOException {
        ConfigEntryQuery query = new ConfigEntryQuery("mesh", "mesh", request.datacenter(), request.options());
        return consul.call(ConfigMethods.GET, query).entry() instanceof MeshConfigEntry mesh
                && mesh.peering() != null
                && mesh.peering().peerThroughMeshGateways();
    }

    private static String caProvider(Calls consul, DCSpecificRequest request) throws IOException {
        try {
            return consul.call(ConnectCaMethods.CONFIGURATION_GET, request).provider();
        } catch (IOException failure) {
            if (ErrorCode.of(failure) == ErrorCode.MESH_DISABLED) {
                return "";
            }
            throw failure;
        }
    }

    private static List<Map<String, String>> gatewayMeta(IndexedFederationStates federation) {
        List<Map<String, String>> meta = new ArrayList<>();
        for (FederationState state : orEmpty(federation.states())) {
            for (CheckServiceNode gateway : orEmpty(state.meshGateways())) {
                NodeService service = gateway.service();
                if (service != null && service.meta() != null) {
                    meta.add(service.meta());
                }
            }
        }
        return meta;
    }

    private static <T> List<T> orEmpty(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }
}
