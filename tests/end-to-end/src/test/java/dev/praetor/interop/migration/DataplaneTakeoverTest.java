package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.grpc.registry.PublicMethods;
import dev.praetor.interop.xds.RawCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The gRPC calls of consul-dataplane, for a proxy that has no client agent, at each stage of a takeover. */
@Tag("consul")
@Timeout(600)
final class DataplaneTakeoverTest {
    private static final String XDS = "envoy.service.discovery.v3.AggregatedDiscoveryService/DeltaAggregatedResources";
    private static final String CLUSTERS = "type.googleapis.com/envoy.config.cluster.v3.Cluster";

    private final List<ManagedChannel> channels = new ArrayList<>();
    private final List<RawCall> praetorStreams = new ArrayList<>();
    private String token = "";

    @AfterEach
    void closeChannels() {
        channels.forEach(ManagedChannel::shutdownNow);
    }

    @Test
    void servesAProxyFromEitherCluster(@TempDir Path directory) throws Exception {
        try (MigratingDatacenter datacenter = new MigratingDatacenter(directory)) {
            Machine consul = datacenter.startConsul(1).getFirst();
            Machine praetor = datacenter.startStandbys(1).getFirst();
            token = Machine.field(
                    consul.put("/v1/acl/token", "{\"ServiceIdentities\": [{\"ServiceName\": \"web\"}]}"), "SecretID");
            datacenter.checkEachStage((stage, server) -> {
                server.put("/v1/catalog/register", """
                    {"Node": "pod", "Address": "127.0.0.9", "Service": {"Kind": "connect-proxy", "Service": "web-sidecar-proxy", "Port": 21000,
                     "Proxy": {"DestinationServiceName": "web", "LocalServicePort": 8080,
                               "Upstreams": [{"DestinationName": "db-%s", "LocalBindPort": 9000}]}}}\
                    """.formatted(stage));
                if (server.equals(praetor)) {
                    praetorStreams.add(assertServes(praetor, stage));
                } else {
                    assertThat(call(connect(praetor), PublicMethods.DATAPLANE_FEATURES, new MessageWriter())
                                    .end())
                            .startsWith("UNAVAILABLE");
                    praetorStreams.forEach(stream -> assertThat(stream.end()).startsWith("UNAVAILABLE"));
                }
                if (consul.isRunning()) {
                    // While Consul follows, it learns of the change from the next snapshot.
                    eventually(() ->
                            assertThat(consul.get("/v1/catalog/node/pod?stale")).contains("db-" + stage));
                    eventually(() -> assertServes(consul, stage).close());
                }
            });
        }
    }

    /** Starts like a dataplane, and returns the open xDS stream. */
    private RawCall assertServes(Machine server, String stage) throws InterruptedException {
        ManagedChannel channel = connect(server);
        assertThat(call(channel, PublicMethods.DATAPLANE_FEATURES, new MessageWriter())
                        .next())
                .isNotEmpty();
        RawCall servers = call(channel, PublicMethods.WATCH_SERVERS, new MessageWriter());
        String discovered = text(servers);
        if (server.isLeader()) {
            String id = Machine.field(server.get("/v1/agent/self"), "NodeID");
            while (!discovered.contains(id)) {
                discovered = text(servers);
            }
        }
        assertThat(text(call(
                        channel,
                        PublicMethods.DATAPLANE_BOOTSTRAP,
                        new MessageWriter()
                                .string(2, "pod")
                                .string(3, "web-sidecar-proxy")
                                .string(6, "web-sidecar-proxy"))))
                .contains("dc1", "web");
        MessageWriter nodeName =
                new MessageWriter().string(1, "node_name").message(2, new MessageWriter().string(3, "pod"));
        MessageWriter node =
                new MessageWriter().string(1, "web-sidecar-proxy").message(3, new MessageWriter().message(1, nodeName));
        RawCall xds = new RawCall(channel, XDS, token)
                .send(new MessageWriter().message(1, node).string(2, CLUSTERS));
        try {
            assertThat(text(xds)).contains("db-" + stage, "BEGIN CERTIFICATE");
        } catch (AssertionError incomplete) {
            xds.close();
            throw incomplete;
        }
        return xds;
    }

    private static String text(RawCall call) throws InterruptedException {
        return new String(call.next(), StandardCharsets.ISO_8859_1);
    }

    private RawCall call(ManagedChannel channel, String method, MessageWriter request) {
        return new RawCall(channel, method, token).send(request).finish();
    }

    private ManagedChannel connect(Machine server) {
        channels.add(Grpc.newChannelBuilder(server.address("grpc"), InsecureChannelCredentials.create())
                .build());
        return channels.getLast();
    }
}
