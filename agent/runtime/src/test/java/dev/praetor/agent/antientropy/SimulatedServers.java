package dev.praetor.agent.antientropy;

import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.base.Bytes;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.cluster.CapacityTag;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.IndexedNodeServiceList;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.FakeGossip;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** A real server with ACLs and a quota, in memory, and the network between it and one agent. Not thread-safe. */
final class SimulatedServers implements Router, AutoCloseable {

    static final NodeIdentity NODE = new NodeIdentity(
            "bbbbbbbb-0000-4000-8000-000000000001", "c1", "dc1", "127.0.0.1", Map.of(), Map.of(), null);

    private static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";

    enum Network {
        UP,
        DOWN,
        LOSES_RESPONSES
    }

    Network network = Network.UP;

    /** Whether the servers lack Praetor's additions for anti-entropy, as Consul's do. */
    boolean likeConsul;

    /** The calls that have been sent, and are delivered when the test runs them. */
    final List<Runnable> inFlight = new ArrayList<>();

    /** The methods of the delivered calls. */
    final List<String> calls = new ArrayList<>();

    /** Runs after each delivered call. */
    Runnable onDelivered = () -> {};

    private final TestCluster cluster = new TestCluster(1);
    private final TestServer server;
    private final Map<String, String> accessors = new HashMap<>();
    private boolean full;

    SimulatedServers() {
        cluster.acl = new AclSettings(
                true, false, "extend-cache", false, ROOT, UnaryOperator.identity(), Duration.ofMinutes(1));
        server = cluster.start(0);
        server.advance(TestCluster.ELECTION.multipliedBy(2));
        cluster.gossip.alive(FakeGossip.client(NODE.name(), NODE.id()));
        // More than the smaller quota and all its reserves.
        Bytes value = Bytes.of("x".repeat(400_000));
        for (String key : List.of("a", "b", "c", "d")) {
            server.call(
                    KvMethods.APPLY,
                    new KVSRequest(
                            "",
                            "set",
                            new DirEntryBuilder()
                                    .key(Bytes.of(key))
                                    .value(value)
                                    .build(),
                            new WriteRequest(ROOT)));
        }
    }

    boolean isFull() {
        return full;
    }

    void setFull(boolean changed) {
        full = changed;
        cluster.gossip.alive(FakeGossip.server(
                TestServer.NODE, TestServer.ID, server.port(), Map.of(CapacityTag.TAG, full ? "1" : "64")));
        server.advance(Duration.ofSeconds(1));
    }

    /** Returns the secret of a new token, also in a full store. The rules use single quotes. */
    String token(String rules) {
        boolean wasFull = full;
        if (wasFull) {
            setFull(false);
        }
        String name = "p" + state().index();
        server.call(
                AclMethods.POLICY_SET,
                new ACLPolicySetRequest(
                        new ACLPolicyBuilder()
                                .name(name)
                                .rules(rules.replace('\'', '"'))
                                .build(),
                        "",
                        new WriteRequest(ROOT)));
        ACLToken token = asRoot(AclMethods.TOKEN_SET, "'ACLToken': {'Policies': [{'Name': '" + name + "'}]}");
        accessors.put(token.secretId(), token.accessorId());
        if (wasFull) {
            setFull(true);
        }
        return token.secretId();
    }

    String serviceToken(String service) {
        return token("service '" + service + "' { policy = 'write' }");
    }

    /** Returns a token with {@code node:write}, which may also read all services or none. */
    String nodeToken(boolean readsServices) {
        return token(
                "node 'c1' { policy = 'write' }" + (readsServices ? " service_prefix '' { policy = 'read' }" : ""));
    }

    boolean isValid(String secret) {
        return accessors.containsKey(secret);
    }

    void delete(String secret) {
        String accessor = accessors.remove(secret);
        if (accessor != null) {
            asRoot(AclMethods.TOKEN_DELETE, "'TokenID': '" + accessor + "'");
        }
    }

    /** @param members those of the request's JSON object, in single quotes */
    <Q, R> R asRoot(Method<Q, R> method, String members) {
        byte[] json = ("{'Token': '" + ROOT + "', " + members + "}")
                .replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8);
        return server.call(
                method,
                JsonReader.decode(
                        json,
                        method.requestCodec(),
                        JsonMode.STRICT,
                        method.requestCodec().zero()));
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        PendingReply<RpcResponse<R>> reply = new PendingReply<>();
        inFlight.add(() -> {
            calls.add(method.name());
            if (network == Network.DOWN) {
                reply.fail(RpcException.received("No known Consul servers"));
                return;
            }
            if (likeConsul && method.name().equals("Catalog.HealthUpdate")) {
                reply.fail(RpcException.received("rpc: can't find method " + method.name()));
                return;
            }
            TestServer.Call<R> call = server.start(method, request);
            onDelivered.run();
            if (network == Network.LOSES_RESPONSES) {
                reply.fail(RpcException.received("rpc error making call: EOF"));
            } else if (call.failed()) {
                reply.fail(RpcException.received(call.error()));
            } else {
                reply.succeed(likeConsul ? withoutAdditions(call.response()) : call.response());
            }
        });
        return reply;
    }

    @SuppressWarnings("unchecked") // the value keeps its type
    private static <R> RpcResponse<R> withoutAdditions(RpcResponse<R> response) {
        return response.value() instanceof IndexedNodeServiceList list
                ? new RpcResponse<>(
                        (R) new IndexedNodeServiceList(list.nodeServices(), list.meta()), response.encodings())
                : response;
    }

    private StateSnapshot state() {
        return server.node.consensus().snapshot();
    }

    /** Returns the node's instances by ID. */
    Map<String, NodeService> instances() {
        Map<String, NodeService> found = new TreeMap<>();
        CatalogReads.services(state(), NODE.name())
                .forEach(each -> found.put(each.service().id(), each.service()));
        return found;
    }

    /** Returns the node's checks by ID. */
    Map<String, HealthCheck> checks() {
        Map<String, HealthCheck> found = new TreeMap<>();
        CatalogReads.checks(state(), NODE.name()).forEach(each -> found.put(each.checkId(), each));
        return found;
    }

    /** Returns {@code ID:port} for each instance that {@code ?passing} lists. */
    List<String> passing() {
        return CatalogReads.services(state(), NODE.name()).stream()
                .filter(each -> CatalogReads.health(state(), each).equals(HealthCheck.PASSING))
                .map(each -> each.service().id() + ":" + each.service().port())
                .toList();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
