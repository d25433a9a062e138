package dev.praetor.grpc.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.UnknownFieldSet;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.support.GrpcClient;
import dev.praetor.grpc.support.GrpcServer;
import dev.praetor.grpc.support.GuardedNode;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenDeleteRequest;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.connect.CAConfigurationBuilder;
import dev.praetor.model.connect.LeafRequest;
import dev.praetor.model.connect.SpiffeId;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.server.ServerNode;
import io.grpc.Metadata;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the services on the gRPC ports with ACLs enabled, against the messages of Consul 1.21.4 (wire-grpc.md section
 * 7).
 */
final class PublicMethodsTest {

    private static final WriteRequest AS_ROOT = new WriteRequest(GuardedNode.ROOT);

    private final SleepingTimers timers = new SleepingTimers("test-timers");
    private ServerNode node;
    private Methods methods;
    private GrpcServer server;
    private GrpcClient client;

    @BeforeEach
    void start() throws IOException {
        node = GuardedNode.start(timers);
        methods = PublicMethods.ofServer(
                node, node.router(), (_, responder) -> responder.end(Status.OK), (_, _, method) -> method);
        server = new GrpcServer(methods);
        client = new GrpcClient(server.address());
        await().until(() -> node.consensus().leadership().leading());
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
        node.close();
        timers.close();
    }

    private GrpcClient.Call call(String method, String token, MessageWriter request) {
        Metadata metadata = new Metadata();
        if (!token.isEmpty()) {
            metadata.put(Metadata.Key.of("x-consul-token", Metadata.ASCII_STRING_MARSHALLER), token);
        }
        return client.call(method, request.toByteArray(), metadata, Integer.MAX_VALUE);
    }

    private void assertFails(String method, MessageWriter request, String code, String description) {
        io.grpc.Status end = call(method, "", request).end();
        assertThat(end.getCode()).hasToString(code);
        assertThat(end.getDescription()).isEqualTo(description);
    }

    @Test
    void reflectionDescribesEveryServedMethod() {
        GrpcClient.Call call = client.openStream("grpc.reflection.v1.ServerReflection/ServerReflectionInfo");
        assertThat(methods.names()).hasSize(11).allSatisfy(name -> {
            call.send(new MessageWriter().string(4, name.replace('/', '.')).toByteArray());
            // Field 4 of the response is the file, and field 7 would be an error.
            assertThat(UnknownFieldSet.parseFrom(call.message()).asMap()).containsOnlyKeys(2, 4);
        });
    }

    private ACLToken newToken() {
        AtomicReference<ACLToken> created = new AtomicReference<>();
        ACLToken expected = new ACLTokenBuilder().description("any").build();
        node.router()
                .call(AclMethods.TOKEN_SET, new ACLTokenSetRequest(expected, true, "", AS_ROOT), Caller.SELF)
                .map(response -> {
                    created.set(response.value());
                    return response;
                })
                .whenDone(outcome -> {});
        await().until(() -> created.get() != null);
        return created.get();
    }

    private static List<String> servers(byte[] message) {
        List<String> servers = new ArrayList<>();
        MessageReader in = MessageReader.unmetered(message);
        while (in.next() != 0) {
            MessageReader server = in.message();
            StringBuilder description = new StringBuilder();
            while (server.next() != 0) {
                description.append(server.string()).append(' ');
            }
            servers.add(description.toString());
        }
        return servers;
    }

    @Test
    void watchServersRunsUntilTokenIsDeleted() {
        await().until(() -> !node.serverHealth().servers().isEmpty());
        ACLToken token = newToken();
        GrpcClient.Call call = call(PublicMethods.WATCH_SERVERS, token.secretId(), new MessageWriter());
        assertThat(servers(call.message())).containsExactly(GuardedNode.ID + " 127.0.0.1 1.21.4 ");
        node.router()
                .call(AclMethods.TOKEN_DELETE, new ACLTokenDeleteRequest(token.accessorId(), "", AS_ROOT), Caller.SELF)
                .whenDone(outcome -> {});
        io.grpc.Status end = call.end();
        assertThat(end.getCode()).hasToString("UNAUTHENTICATED");
        assertThat(end.getDescription()).isEqualTo("ACL not found");
    }

    @Test
    void watchRootsReportsRotationAndSignUsesTheTrustDomain() throws IOException {
        GrpcClient.Call roots = call(PublicMethods.WATCH_ROOTS, newToken().secretId(), new MessageWriter());
        UnknownFieldSet first = UnknownFieldSet.parseFrom(roots.message());
        assertThat(first.getField(3).getLengthDelimitedList()).hasSize(1);

        String trustDomain =
                first.getField(2).getLengthDelimitedList().getFirst().toStringUtf8();
        String csr = LeafRequest.generate(new SpiffeId.Service(trustDomain, "dc1", "web"), List.of(), List.of())
                .csrPem();
        byte[] signed = call(PublicMethods.SIGN, GuardedNode.ROOT, new MessageWriter().string(1, csr))
                .message();
        String pem = UnknownFieldSet.parseFrom(signed)
                .getField(2)
                .getLengthDelimitedList()
                .getFirst()
                .toStringUtf8();
        assertThat(Certificate.parse(pem).names().uris())
                .containsExactly("spiffe://" + trustDomain + "/ns/default/dc/dc1/svc/web");
        assertThat(call(PublicMethods.SIGN, "", new MessageWriter().string(1, csr))
                        .end()
                        .getCode())
                .hasToString("PERMISSION_DENIED");

        node.meshCa()
                .configure(new CAConfigurationBuilder()
                        .provider("consul")
                        .config(Map.of("PrivateKeyBits", 384L))
                        .build())
                .whenDone(_ -> {});
        assertThat(UnknownFieldSet.parseFrom(roots.message()).getField(3).getLengthDelimitedList())
                .hasSize(2);
    }

    @Test
    void signVerifiesTheSignatureOfTheRequest() {
        SpiffeId id = new SpiffeId.Agent(SpiffeId.Agent.UNKNOWN_HOST, "dc1", "n1");
        List<String> lines =
                LeafRequest.generate(id, List.of(), List.of()).csrPem().lines().toList();
        byte[] der = Base64.getDecoder().decode(String.join("", lines.subList(1, lines.size() - 1)));
        der[der.length - 1] ^= 1;
        String forged = lines.getFirst() + "\n" + Base64.getEncoder().encodeToString(der) + "\n" + lines.getLast();

        assertThat(call(PublicMethods.SIGN, GuardedNode.ROOT, new MessageWriter().string(1, forged))
                        .end()
                        .getDescription())
                .contains("the signature of the certificate signing request is invalid");
    }

    @Test
    void signRejectsInvalidRequests() {
        assertFails(PublicMethods.SIGN, new MessageWriter(), "INVALID_ARGUMENT", "CSR is required");
        assertFails(
                PublicMethods.SIGN,
                new MessageWriter().string(1, "x"),
                "INVALID_ARGUMENT",
                "no PEM-encoded data found");
    }

    @Test
    void watchServersRequiresToken() {
        assertFails(
                PublicMethods.WATCH_SERVERS,
                new MessageWriter(),
                "UNAUTHENTICATED",
                "An ACL token must be provided (via the `x-consul-token` metadata field) to call this endpoint");
    }

    @Test
    void loginAndLogoutErrorsMatchConsul() {
        assertFails(
                PublicMethods.LOGIN,
                new MessageWriter()
                        .string(1, "none")
                        .message(3, "pod", (entry, key) -> entry.string(1, key).string(2, "a")),
                "INVALID_ARGUMENT",
                "auth method \"none\" not found");
        assertFails(PublicMethods.LOGOUT, new MessageWriter(), "INVALID_ARGUMENT", "token is required");
        assertFails(
                PublicMethods.LOGOUT,
                new MessageWriter().string(1, GuardedNode.ROOT),
                "PERMISSION_DENIED",
                "Permission denied: token wasn't created via login");
        GrpcClient.Call removed = call(PublicMethods.LOGOUT, "", new MessageWriter().string(1, "gone"));
        assertThat(removed.message()).isEmpty();
        assertThat(removed.end().isOk()).isTrue();
    }

    @Test
    void healthServiceReportsServing() {
        assertThat(call("grpc.health.v1.Health/Check", "", new MessageWriter()).message())
                .containsExactly(8, 1);
        assertFails(
                "grpc.health.v1.Health/Check", new MessageWriter().string(1, "a.B"), "NOT_FOUND", "unknown service");
        GrpcClient.Call watch = call("grpc.health.v1.Health/Watch", "", new MessageWriter().string(1, "a.B"));
        assertThat(watch.message()).containsExactly(8, 3);
    }

    @Test
    void unsupportedServicesReturnUnimplemented() {
        assertFails(
                "hashicorp.consul.resource.ResourceService/Read",
                new MessageWriter(),
                "UNIMPLEMENTED",
                "hashicorp.consul.resource.ResourceService is not supported");
    }
}
