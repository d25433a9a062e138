package dev.praetor.migration.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedNodeServices;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.operator.AutopilotServerBuilder;
import dev.praetor.model.operator.AutopilotServerState;
import dev.praetor.model.operator.AutopilotServerStateBuilder;
import dev.praetor.model.operator.AutopilotStateBuilder;
import dev.praetor.model.peering.IndexedPeerings;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringBuilder;
import dev.praetor.model.peering.PeeringQuery;
import dev.praetor.model.peering.RemoteInfo;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs against a model of how Consul builds the address list for its peers. */
final class PeerRedirectTest {
    private final Consul consul = new Consul();
    private final PeerRedirect redirect =
            new PeerRedirect(consul, "dc1", "p2", () -> List.of("c1", "c2", "c3"), Duration.ZERO);

    PeerRedirectTest() {
        List.of("c1", "c2", "c3").forEach(name -> consul.add(name, name.equals("c1") ? "leader" : "voter", "8503"));
        List.of("p1", "p2", "p3").forEach(name -> consul.add(name, "non-voter", "9503"));
        consul.peerings.add(peering(Peering.ACTIVE, "far").build());
    }

    @Test
    void replacesTheFollowersAndRestoresThem() throws IOException {
        Map<String, NodeServices> before = Map.copyOf(consul.catalog);
        redirect.publish("");
        assertThat(consul.sent).containsExactly("c1.wan:8503", "p2.wan:9503", "p1.wan:9503");
        redirect.confirm();

        Objects.requireNonNull(redirect.end()).run();
        assertThat(consul.catalog).isEqualTo(before);
        assertThat(redirect.end()).isNull();
    }

    @Test
    void replacesTheOnlyServer() throws IOException {
        consul.states.keySet().removeAll(List.of("c2", "c3"));
        redirect.publish("");
        assertThat(consul.sent).containsExactly("p2.wan:9503");
    }

    @Test
    void avoidsANodeWithOtherServices() throws IOException {
        NodeServices node = Objects.requireNonNull(consul.catalog.get("c2"));
        consul.catalog.put(
                "c2", new NodeServices(node.node(), Map.of("consul", service("8503"), "vault", service(""))));
        redirect.publish("");
        assertThat(consul.sent).containsExactly("c1.wan:8503", "c2.wan:8503", "p2.wan:9503");
    }

    @Test
    void startsAgainAfterAntiEntropy() throws IOException {
        consul.afterNextUpdate = () -> consul.add("c2", "voter", "8503");
        redirect.publish("");
        assertThat(consul.sent).containsExactly("c1.wan:8503", "p2.wan:9503", "p1.wan:9503");

        consul.add("c3", "voter", "8503");
        assertThatThrownBy(redirect::confirm).hasMessageContaining("its own addresses");
    }

    @ParameterizedTest
    @ValueSource(strings = {"p1", "p2"})
    void waitsWhileAutopilotStillShowsTheSeal(String sealVoter) throws IOException {
        Map<String, String> unsealed = Map.copyOf(consul.states);
        consul.states.clear();
        consul.states.put(sealVoter, "leader");
        consul.autopilot();
        consul.states.putAll(unsealed);

        redirect.publish("");
        assertThat(consul.sent).containsExactly("c1.wan:8503", "p2.wan:9503", "p1.wan:9503");
    }

    @Test
    void writesNothingWhileConsulHasNoLeader() {
        consul.states.put("c1", "voter");
        Map<String, NodeServices> before = Map.copyOf(consul.catalog);
        assertThatThrownBy(() -> redirect.publish("")).hasMessageContaining("none of its servers as the leader");
        assertThat(consul.catalog).isEqualTo(before);
    }

    @Test
    void doesNotRegisterAServerThatHasLeft() throws IOException {
        redirect.publish("");
        consul.catalog.remove("c2");
        Objects.requireNonNull(redirect.end()).run();
        assertThat(consul.catalog).doesNotContainKey("c2");
    }

    @Test
    void writesNothingUnlessAPeerDials() throws IOException {
        consul.peerings.clear();
        consul.peerings.add(peering(Peering.PENDING, "").build());
        consul.peerings.add(peering(Peering.TERMINATED, "far").build());
        consul.peerings.add(peering(Peering.FAILING, "far")
                .peerServerAddresses(List.of("far:8503"))
                .build());
        Map<String, NodeServices> before = Map.copyOf(consul.catalog);
        redirect.publish("");
        redirect.confirm();
        assertThat(consul.catalog).isEqualTo(before);
    }

    @Test
    void refusesAPeerThatIsNotConnected() {
        // A new leader reports the stored state until the peer has reached it.
        for (String state : List.of(Peering.FAILING, Peering.PENDING)) {
            consul.peerings.set(0, peering(state, "far").build());
            assertThatThrownBy(() -> redirect.check("")).hasMessageContaining("the peer other is not connected");
        }
    }

    @Test
    void refusesAStandbyWithoutAPort() {
        consul.add("p2", "non-voter", "");
        assertThatThrownBy(() -> redirect.check("")).hasMessageContaining("p2 has no gRPC TLS port");
    }

    private static PeeringBuilder peering(String state, String remote) {
        return new PeeringBuilder().name("other").state(state).remote(new RemoteInfo("", remote, null));
    }

    private static NodeService service(String port) {
        return new NodeServiceBuilder()
                .id("consul")
                .meta(Map.of("grpc_tls_port", port))
                .build();
    }

    private static final class Consul implements Router {
        final Map<String, NodeServices> catalog = new HashMap<>();
        final Map<String, String> states = new TreeMap<>();
        final List<Peering> peerings = new ArrayList<>();
        final List<String> sent = new ArrayList<>();
        Runnable afterNextUpdate = () -> {};

        private Map<String, AutopilotServerState> autopilot = Map.of();
        private int polls;

        void add(String name, String state, String port) {
            Node node = new NodeBuilder()
                    .node(name)
                    .address(name + ".lan")
                    .taggedAddresses(Map.of("wan", name + ".wan"))
                    .meta(Map.of("rack", "1"))
                    .build();
            catalog.put(name, new NodeServices(node, Map.of("consul", service(port))));
            states.put(name, state);
        }

        @Override
        @SuppressWarnings("unchecked") // The request determines the response type.
        public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
            Object response = switch (request) {
                case PeeringQuery _ -> new IndexedPeerings(peerings, QueryMetaCodec.ZERO);
                case NodeSpecificRequest query ->
                    new IndexedNodeServices(catalog.get(query.node()), QueryMetaCodec.ZERO);
                case RegisterRequest write -> register(write);
                default -> new AutopilotStateBuilder().servers(autopilot()).build();
            };
            return Reply.of(new RpcResponse<>((R) response, Encodings.NONE));
        }

        private Nothing register(RegisterRequest write) {
            Node node = new NodeBuilder()
                    .node(write.node())
                    .address(write.address())
                    .taggedAddresses(write.taggedAddresses())
                    .meta(write.nodeMeta())
                    .build();
            catalog.put(
                    write.node(), new NodeServices(node, Map.of("consul", Objects.requireNonNull(write.service()))));
            return Nothing.INSTANCE;
        }

        /** Autopilot reads the catalog only now and then. */
        private Map<String, AutopilotServerState> autopilot() {
            if (polls++ % 4 == 0) {
                update();
                if (polls > 1) {
                    afterNextUpdate.run();
                    afterNextUpdate = () -> {};
                }
            }
            return autopilot;
        }

        private void update() {
            autopilot = new HashMap<>();
            sent.clear();
            states.forEach((name, state) -> {
                NodeServices entry = Objects.requireNonNull(catalog.get(name));
                Node node = Objects.requireNonNull(entry.node());
                NodeService service = Objects.requireNonNull(
                        Objects.requireNonNull(entry.services()).get("consul"));
                AutopilotServerBuilder server = new AutopilotServerBuilder()
                        .name(name)
                        .nodeStatus("alive")
                        .meta(node.meta());
                autopilot.put(
                        name,
                        new AutopilotServerStateBuilder()
                                .server(server.build())
                                .state(state)
                                .build());
                if (!state.equals("non-voter")) {
                    sent.add(Objects.requireNonNull(node.taggedAddresses()).get("wan") + ":"
                            + Objects.requireNonNull(service.meta()).get("grpc_tls_port"));
                }
            });
        }
    }
}
