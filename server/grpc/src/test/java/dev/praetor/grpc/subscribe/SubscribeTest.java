package dev.praetor.grpc.subscribe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.grpc.registry.ServerMethods;
import dev.praetor.grpc.support.GrpcClient;
import dev.praetor.grpc.support.GrpcServer;
import dev.praetor.grpc.support.GuardedNode;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenDeleteRequest;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestCodec;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.DeregisterRequestCodec;
import dev.praetor.model.request.QueryOptionsCodec;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.ServerNode;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests service subscriptions against a server with ACLs enabled. */
@Tag("slow")
final class SubscribeTest {

    private static final String ROOT = GuardedNode.ROOT;
    private static final WriteRequest AS_ROOT = new WriteRequest(ROOT);

    private final SleepingTimers timers = new SleepingTimers("test-timers");
    private ServerNode node;
    private GrpcServer server;
    private GrpcClient client;

    @BeforeEach
    void start() throws IOException {
        node = GuardedNode.start(timers);
        server = new GrpcServer(ServerMethods.of(node, true, (_, _, method) -> method));
        client = new GrpcClient(server.address());
        await().until(() -> node.consensus().leadership().leading());
        register("n1", "web", "web", 80);
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
        node.close();
        timers.close();
    }

    private static <T> T value(Reply<T> reply) {
        CompletableFuture<T> future = new CompletableFuture<>();
        reply.whenDone(outcome -> {
            switch (outcome) {
                case Outcome.Success<T>(T value) -> future.complete(value);
                case Outcome.Failure<T>(Throwable cause) -> future.completeExceptionally(cause);
            }
        });
        return future.orTimeout(60, TimeUnit.SECONDS).join();
    }

    private <Q, R> R call(Method<Q, R> method, Q request) {
        RpcResponse<R> response = value(node.router().call(method, request, Caller.SELF));
        return response.value();
    }

    private static <T> T json(Codec<T> codec, String text) {
        return JsonReader.decode(text.getBytes(StandardCharsets.UTF_8), codec, JsonMode.LENIENT);
    }

    private void register(String nodeName, String id, String name, int port) {
        RegisterRequest request = json(RegisterRequestCodec.INSTANCE, """
            {"Node": "%s", "Address": "10.0.0.1", "Service": {"ID": "%s", "Service": "%s", "Port": %d},
             "Token": "%s"}\
            """.formatted(nodeName, id, name, port, ROOT));
        call(CatalogMethods.REGISTER, request);
    }

    private void deregister(String nodeName, String id) {
        DeregisterRequest request = json(DeregisterRequestCodec.INSTANCE, """
            {"Node": "%s", "ServiceID": "%s", "Token": "%s"}\
            """.formatted(nodeName, id, ROOT));
        call(CatalogMethods.DEREGISTER, request);
    }

    private GrpcClient.Call subscribe(String service, String token, long index, String datacenter) {
        MessageWriter request = new MessageWriter()
                .number(1, Topics.HEALTH)
                .string(3, token)
                .number(4, index)
                .string(5, datacenter)
                .message(10, service, (subject, name) -> subject.string(1, name));
        return client.call("subscribe.StateChangeSubscription/Subscribe", request.toByteArray());
    }

    private GrpcClient.Call subscribe(String service) {
        return subscribe(service, ROOT, 0, "dc1");
    }

    private static List<String> next(GrpcClient.Call call) {
        return DecodedEvent.read(call.message()).descriptions();
    }

    /** Returns the index of a non-streaming read of the service. */
    private long index(String service) {
        return call(
                        HealthMethods.SERVICE_NODES,
                        new ServiceSpecificRequestBuilder()
                                .serviceName(service)
                                .options(json(QueryOptionsCodec.INSTANCE, "{\"Token\": \"" + ROOT + "\"}"))
                                .build())
                .meta()
                .index();
    }

    @Test
    void sendsSnapshotThenChanges() {
        register("n2", "web", "web", 81);
        GrpcClient.Call call = subscribe("web");
        assertThat(next(call)).containsExactly("+n1/web:80");
        assertThat(next(call)).containsExactly("+n2/web:81");
        assertThat(DecodedEvent.read(call.message()))
                .isEqualTo(new DecodedEvent(index("web"), List.of("end of snapshot")));
        register("n2", "web", "web", 82);
        assertThat(DecodedEvent.read(call.message())).isEqualTo(new DecodedEvent(index("web"), List.of("+n2/web:82")));
        deregister("n1", "web");
        assertThat(next(call)).containsExactly("-n1/web");
        deregister("n2", "web");
        assertThat(next(call)).containsExactly("-n2/web");
        register("n3", "web", "web", 80);
        assertThat(next(call)).containsExactly("+n3/web:80");
    }

    @Test
    void renamedInstanceMovesBetweenServices() {
        GrpcClient.Call old = subscribe("web");
        GrpcClient.Call other = subscribe("web2");
        assertThat(next(old)).containsExactly("+n1/web:80");
        assertThat(next(old)).containsExactly("end of snapshot");
        assertThat(DecodedEvent.read(other.message()).index()).isPositive();
        register("n1", "web", "web2", 80);
        assertThat(next(old)).containsExactly("-n1/web");
        assertThat(next(other)).containsExactly("+n1/web:80");
    }

    @Test
    void changesOfOneWriteAreBatched() {
        register("n1", "web-b", "web", 81);
        GrpcClient.Call call = subscribe("web");
        next(call);
        next(call);
        next(call);
        call(CatalogMethods.REGISTER, json(RegisterRequestCodec.INSTANCE, """
            {"Node": "n1", "Address": "10.0.0.2", "Token": "%s"}\
            """.formatted(ROOT)));
        assertThat(next(call)).containsExactly("+n1/web:80", "+n1/web-b:81");
    }

    @Test
    void resumingClientGetsNewSnapshot() {
        long index = index("web");
        GrpcClient.Call call = subscribe("web", ROOT, index, "");
        assertThat(DecodedEvent.read(call.message())).isEqualTo(new DecodedEvent(0, List.of("new snapshot")));
        assertThat(DecodedEvent.read(call.message())).isEqualTo(new DecodedEvent(index, List.of("+n1/web:80")));
        assertThat(next(call)).containsExactly("end of snapshot");
    }

    private ACLPolicy policy(String rules) {
        return call(
                AclMethods.POLICY_SET,
                new ACLPolicySetRequest(
                        new ACLPolicyBuilder().name("readers").rules(rules).build(), "", AS_ROOT));
    }

    private ACLToken token(ACLPolicy policy) {
        ACLToken token = new ACLTokenBuilder()
                .policies(List.of(new ACLLink(policy.id(), "")))
                .build();
        return call(AclMethods.TOKEN_SET, new ACLTokenSetRequest(token, true, "", AS_ROOT));
    }

    @Test
    void filtersByAclAndResetsWhenPermissionsChange() {
        register("n2", "web", "web", 81);
        ACLPolicy policy = policy("service \"web\" { policy = \"read\" } node \"n2\" { policy = \"read\" }");
        ACLToken token = token(policy);
        GrpcClient.Call call = subscribe("web", token.secretId(), 0, "");
        assertThat(next(call)).containsExactly("+n2/web:81");
        assertThat(next(call)).containsExactly("end of snapshot");
        register("n1", "web", "web", 79);
        register("n2", "web", "web", 82);
        assertThat(next(call)).containsExactly("+n2/web:82");
        assertThat(next(subscribe("web", "", 0, ""))).containsExactly("end of snapshot");

        call(
                AclMethods.POLICY_SET,
                new ACLPolicySetRequest(
                        ACLPolicyBuilder.from(policy)
                                .rules("service \"web\" { policy = \"read\" } node_prefix \"\" { policy = \"read\" }")
                                .build(),
                        "",
                        AS_ROOT));
        Status end = call.end();
        assertThat(end.getCode()).isEqualTo(Status.Code.ABORTED);
        assertThat(end.getDescription()).isEqualTo("subscription closed by server, ACL change occurred");
        GrpcClient.Call resubscribed = subscribe("web", token.secretId(), 0, "");
        assertThat(next(resubscribed)).containsExactly("+n1/web:79");
        assertThat(next(resubscribed)).containsExactly("+n2/web:82");
        assertThat(next(resubscribed)).containsExactly("end of snapshot");

        call(AclMethods.TOKEN_DELETE, new ACLTokenDeleteRequest(token.accessorId(), "", AS_ROOT));
        assertFails(resubscribed, Status.Code.UNAUTHENTICATED, "ACL not found");
        assertFails(subscribe("web", token.secretId(), 0, ""), Status.Code.UNAUTHENTICATED, "ACL not found");
    }

    @Test
    void filteredSnapshotsOfOneResultStayApart() {
        for (int id = 10; id < 30; id++) {
            register("a", "web" + id, "web", 80);
            register("b", "web" + id, "web", 80);
        }
        GrpcClient.Call all = subscribe("web");
        assertThat(next(all)).containsExactly("+a/web10:80");
        for (String nodeName : List.of("a", "b")) {
            ACLPolicy rules = new ACLPolicyBuilder()
                    .name(nodeName)
                    .rules("service \"web\" { policy = \"read\" } node \"" + nodeName + "\" { policy = \"read\" }")
                    .build();
            ACLToken token = token(call(AclMethods.POLICY_SET, new ACLPolicySetRequest(rules, "", AS_ROOT)));
            GrpcClient.Call call = subscribe("web", token.secretId(), 0, "");
            for (int id = 10; id < 30; id++) {
                assertThat(next(call)).containsExactly("+" + nodeName + "/web" + id + ":80");
            }
            assertThat(next(call)).containsExactly("end of snapshot");
        }
    }

    private static void assertFails(GrpcClient.Call call, Status.Code code, String text) {
        Status end = call.end();
        assertThat(end.getCode()).isEqualTo(code);
        assertThat(end.getDescription()).isEqualTo(text);
    }

    @Test
    void rejectsUnknownDatacenter() {
        assertFails(subscribe("web", ROOT, 0, "dc2"), Status.Code.NOT_FOUND, "No path to datacenter");
    }

    @Test
    void rejectsOverlongNames() {
        String name = "x".repeat(Subscribe.MAX_NAME_LENGTH + 1);
        String limit = " name is too long: 1025 characters, the limit is 1024";
        assertFails(subscribe(name), Status.Code.INVALID_ARGUMENT, "service" + limit);
        assertFails(subscribe("web", ROOT, 0, name), Status.Code.INVALID_ARGUMENT, "datacenter" + limit);
        assertThat(next(subscribe(name.substring(1)))).containsExactly("end of snapshot");
    }

    @Test
    void aPeersServiceHasNoLocalInstances() {
        MessageWriter named = new MessageWriter()
                .number(1, Topics.HEALTH)
                .string(3, ROOT)
                .message(10, "web", (subject, name) -> subject.string(1, name).string(4, "other"));
        MessageWriter legacy = new MessageWriter()
                .number(1, Topics.HEALTH)
                .string(2, "web")
                .string(3, ROOT)
                .string(8, "other");
        for (MessageWriter request : List.of(named, legacy)) {
            assertThat(next(client.call(ServerMethods.SUBSCRIBE, request.toByteArray())))
                    .containsExactly("end of snapshot");
        }
    }

    @Test
    void snapshotRestoreEndsTheStream() throws IOException {
        SnapshotRequest save = new SnapshotRequest("", ROOT, false, 0);
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        value(node.snapshots().save(save)).archive().writeTo(archive);
        register("n2", "web", "web", 81);
        GrpcClient.Call call = subscribe("web");
        assertThat(next(call)).containsExactly("+n1/web:80");
        assertThat(next(call)).containsExactly("+n2/web:81");
        assertThat(next(call)).containsExactly("end of snapshot");
        value(node.snapshots()
                .restore(new SnapshotRequest("", ROOT, false, 1), new ByteArrayInputStream(archive.toByteArray())));
        assertFails(
                call, Status.Code.ABORTED, "subscription closed by server, client must reset state and resubscribe");
        GrpcClient.Call resubscribed = subscribe("web");
        assertThat(next(resubscribed)).containsExactly("+n1/web:80");
        assertThat(next(resubscribed)).containsExactly("end of snapshot");
    }

    @Test
    void cancellationReleasesTheWatch() {
        GrpcClient.Call call = subscribe("web");
        GrpcClient.Call other = subscribe("web");
        next(call);
        next(other);
        await().until(() -> node.watches().metrics().waiters() == 1);
        call.cancel();
        other.cancel();
        await().until(() -> node.watches().metrics().waiters() == 0);
        assertThat(next(subscribe("web"))).containsExactly("+n1/web:80");
    }

    @Test
    void transferLeaderRejectsUnknownServer() {
        Metadata metadata = new Metadata();
        String method = "hashicorp.consul.internal.operator.OperatorService/TransferLeader";
        assertThat(client.call(method, new byte[0]).end().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
        metadata.put(Metadata.Key.of("x-consul-token", Metadata.ASCII_STRING_MARSHALLER), ROOT);
        assertFails(
                client.call(method, new byte[] {10, 4, 'n', 'o', 'p', 'e'}, metadata, 1),
                Status.Code.UNKNOWN,
                "Could not find address for server id nope");
    }
}
