package dev.praetor.interop.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.xds.RawCall;
import dev.praetor.model.connect.ProxyStatus;
import dev.praetor.model.connect.ProxyStatusCodec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** An xDS client that subscribes to the resources of the service {@code proxy} and acknowledges them. */
final class ConnectedProxy implements AutoCloseable {

    private static final String STATUS = "/v1/praetor/connect/proxies";

    /** The server closes a stream whose subscriptions are too large. */
    private static final int MAX_SUBSCRIPTION_BYTES = 1 << 20;

    private final SmallServer server;
    private final ManagedChannel channel;
    private final RawCall call;

    ConnectedProxy(SmallServer server) {
        this.server = server;
        channel = Grpc.newChannelBuilderForAddress("127.0.0.1", server.grpcPort(), InsecureChannelCredentials.create())
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
        call = new RawCall(
                channel,
                "envoy.service.discovery.v3.AggregatedDiscoveryService/DeltaAggregatedResources",
                DefaultDenyAgents.ROOT);
        byte[] nodeName = new MessageWriter()
                .string(1, "node_name")
                .bytes(2, new MessageWriter().string(3, "n1").toByteArray())
                .toByteArray();
        byte[] node = new MessageWriter()
                .string(1, "proxy")
                .bytes(3, new MessageWriter().bytes(1, nodeName).toByteArray())
                .toByteArray();
        call.send(request(ResourceType.CLUSTER).bytes(1, node));
        call.send(request(ResourceType.LISTENER));
        call.send(request(ResourceType.ROUTE).string(3, "api").string(3, "8080"));
    }

    private static MessageWriter request(ResourceType type) {
        return new MessageWriter().string(2, type.typeUrl());
    }

    /** Waits until the server has built every resource or given up on it, and returns the proxy's problems. */
    List<String> awaitConfiguration() {
        List<ProxyStatus> last = poll().until(
                        this::acknowledgeAndReadStatus,
                        statuses -> call.hasEnded() || (statuses.size() == 1 && isSettled(statuses.getFirst())));
        if (call.hasEnded()) {
            assertThat(call.end()).startsWith("RESOURCE_EXHAUSTED");
            return List.of(call.end());
        }
        return last.getFirst().problems();
    }

    /** The server keeps retrying an input that fails, and reports the error in parentheses. */
    private static boolean isSettled(ProxyStatus status) {
        return status.state().equals(ProxyStatus.SYNCED)
                || (!status.problems().isEmpty()
                        && status.problems().stream()
                                .allMatch(problem -> !problem.contains("waiting for") || problem.endsWith(")")));
    }

    private List<ProxyStatus> acknowledgeAndReadStatus() throws InterruptedException {
        while (call.hasMessage()) {
            acknowledge(MessageReader.unmetered(call.next()));
        }
        return readStatus();
    }

    /** The server rejects a large response while building resources fills its heap, but it has to recover. */
    private List<ProxyStatus> readStatus() {
        HttpResponse<byte[]> response =
                poll().until(() -> server.send("GET", STATUS, new byte[0]), each -> !lacksMemory(each));
        assertThat(response.statusCode()).as(() -> text(response)).isEqualTo(200);
        return JsonReader.decode(response.body(), Codecs.list(ProxyStatusCodec.INSTANCE), JsonMode.STRICT);
    }

    private static boolean lacksMemory(HttpResponse<byte[]> response) {
        return response.statusCode() == 503 && text(response).startsWith("Not enough memory for the encoded message");
    }

    private static String text(HttpResponse<byte[]> response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    private void acknowledge(MessageReader response) {
        MessageWriter endpoints = request(ResourceType.ENDPOINTS);
        String type = "";
        String nonce = "";
        for (int field = response.next(); field != 0; field = response.next()) {
            switch (field) {
                case 2 -> endpoints.string(3, name(response.message()));
                case 4 -> type = response.string();
                case 5 -> nonce = response.string();
                default -> {}
            }
        }
        if (type.equals(ResourceType.CLUSTER.typeUrl()) && endpoints.toByteArray().length < MAX_SUBSCRIPTION_BYTES) {
            call.send(endpoints);
        }
        call.send(new MessageWriter().string(2, type).string(6, nonce));
    }

    private static String name(MessageReader resource) {
        for (int field = resource.next(); field != 0; field = resource.next()) {
            if (field == 3) {
                return resource.string();
            }
        }
        throw new AssertionError("a resource has no name");
    }

    private static ConditionFactory poll() {
        return Awaitility.await()
                .pollInSameThread()
                .pollInterval((count, _) -> Duration.ofMillis(10L * count))
                .atMost(SmallServer.TIMEOUT);
    }

    @Override
    public void close() {
        call.close();
        channel.shutdownNow();
        poll().until(() -> readStatus().isEmpty());
    }
}
