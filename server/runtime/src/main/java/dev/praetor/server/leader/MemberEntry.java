package dev.praetor.server.leader;

import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.Member;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.Weights;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.members.ServerMember;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogEquality;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The desired catalog entry of a member: its node, the {@code serfHealth} check and, for a server, the {@code consul}
 * service (semantics.md 4.8, 4.9). Tagged addresses and node metadata are left alone, because the agent's anti-entropy
 * sync writes them.
 *
 * @param service null for a client
 */
record MemberEntry(
        String datacenter,
        String node,
        String id,
        String address,
        @Nullable NodeService service) {

    private static final String ALIVE = "Agent alive and reachable";
    private static final String FAILED = "Agent not live or unreachable";
    private static final String CONSUL = "consul";

    /** Returns the entry for a member of this datacenter. */
    static MemberEntry of(Member member, @Nullable ServerMember server) {
        return new MemberEntry(
                member.tag("dc"),
                member.name(),
                member.tag("id"),
                GoAddress.text(member.address().getAddress()),
                server == null ? null : service(server));
    }

    private static NodeService service(ServerMember server) {
        Member member = server.member();
        Map<String, String> meta = new TreeMap<>();
        meta.put("non_voter", Boolean.toString(server.nonVoter()));
        meta.put("read_replica", Boolean.toString(server.nonVoter()));
        meta.put("raft_version", Integer.toString(server.raftVersion()));
        meta.put("serf_protocol_current", Integer.toString(member.versions().protocolCurrent()));
        meta.put("serf_protocol_max", Integer.toString(member.versions().protocolMax()));
        meta.put("serf_protocol_min", Integer.toString(member.versions().protocolMin()));
        meta.put("version", server.build());
        copyTag(member, "grpc_port", meta);
        copyTag(member, "grpc_tls_port", meta);
        return new NodeServiceBuilder()
                .id(CONSUL)
                .service(CONSUL)
                .port(server.address().getPort())
                .weights(new Weights(1, 1))
                .meta(meta)
                .build();
    }

    private static void copyTag(Member member, String tag, Map<String, String> meta) {
        if (!member.tag(tag).isEmpty()) {
            meta.put(tag, member.tag(tag));
        }
    }

    /** Returns whether the catalog already shows the member as alive and up to date. */
    boolean isAliveIn(StateSnapshot state) {
        Node registered = CatalogReads.node(state, node);
        return registered != null && isSameNode(registered) && isServiceIn(state) && isPassingIn(state);
    }

    private boolean isSameNode(Node registered) {
        return CatalogEquality.same(
                registered,
                NodeBuilder.from(registered)
                        .id(id)
                        .address(address)
                        .datacenter(datacenter)
                        .build());
    }

    private boolean isServiceIn(StateSnapshot state) {
        if (service == null) {
            return true;
        }
        ServiceInstance registered = CatalogReads.service(state, node, service.id());
        if (registered == null) {
            return false;
        }
        // The store may add a tagged address by itself.
        NodeService wanted = NodeServiceBuilder.from(service)
                .taggedAddresses(registered.service().taggedAddresses())
                .build();
        return CatalogEquality.same(registered.service(), wanted);
    }

    private boolean isPassingIn(StateSnapshot state) {
        HealthCheck check = serfHealth(state);
        return check != null
                && CatalogEquality.same(check, healthCheck(HealthCheck.PASSING, ALIVE, check.serviceTags()));
    }

    /** Returns whether the catalog already shows the member as failed. */
    boolean isFailedIn(StateSnapshot state) {
        HealthCheck check = serfHealth(state);
        return check != null && check.isCritical();
    }

    private @Nullable HealthCheck serfHealth(StateSnapshot state) {
        return CatalogReads.check(state, node, HealthCheck.SERF_HEALTH);
    }

    /** Returns whether the member is a client whose node still has the service registered when it was a server. */
    boolean isFormerServerIn(StateSnapshot state) {
        ServiceInstance registered = service == null ? CatalogReads.service(state, node, CONSUL) : null;
        Map<String, String> meta =
                registered == null ? null : registered.service().meta();
        return meta != null && meta.containsKey("raft_version");
    }

    /** Returns a request that removes the {@code consul} service from the node. */
    DeregisterRequest deregisterServerService() {
        return new DeregisterRequest(datacenter, node, CONSUL, "", "", Responses.NO_TOKEN);
    }

    /** Returns whether the node is in the catalog. */
    boolean isKnownIn(StateSnapshot state) {
        return CatalogReads.node(state, node) != null;
    }

    /**
     * Returns a request that registers the member as alive. A changed address, ID or datacenter is updated, keeping the node's
     * tagged addresses, metadata and locality.
     */
    RegisterRequest registerAlive(StateSnapshot state) {
        RegisterRequestBuilder request =
                registration(HealthCheck.PASSING, ALIVE).service(service);
        Node registered = CatalogReads.node(state, node);
        if (registered != null && !isSameNode(registered)) {
            request.taggedAddresses(registered.taggedAddresses())
                    .nodeMeta(registered.meta())
                    .locality(registered.locality())
                    .skipNodeUpdate(false);
        }
        return request.build();
    }

    RegisterRequest registerFailed() {
        return registration(HealthCheck.CRITICAL, FAILED).build();
    }

    /** @param noTags the stored empty list of tags, which may also be missing */
    private HealthCheck healthCheck(String status, String output, @Nullable List<String> noTags) {
        return new HealthCheckBuilder()
                .node(node)
                .checkId(HealthCheck.SERF_HEALTH)
                .name("Serf Health Status")
                .status(status)
                .output(output)
                .serviceTags(noTags)
                .build();
    }

    private RegisterRequestBuilder registration(String status, String output) {
        HealthCheck check = healthCheck(status, output, null);
        return new RegisterRequestBuilder()
                .datacenter(datacenter)
                .id(id)
                .node(node)
                .address(address)
                .checks(List.of(check))
                .skipNodeUpdate(true);
    }
}
