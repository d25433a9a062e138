package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.Registration;
import dev.praetor.client.Service;
import dev.praetor.client.grpc.PraetorResolver;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import io.grpc.Channel;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests gRPC channels that discover their servers through the Java client. */
@Tag("slow")
@Tag("soak")
final class ClientGrpcTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Service ORDERS = Service.named("orders");

    @TempDir
    private Path directory;

    private TestAgent agent;
    private PraetorClient client;
    private PraetorResolver resolver;
    private ManagedChannel channel;
    private final List<GrpcEcho> servers = new ArrayList<>();

    @BeforeEach
    void start() {
        agent = TestAgent.dev(directory);
        client = PraetorClient.builder()
                .addresses(agent.url())
                .timeout(Duration.ofSeconds(2))
                .build();
        resolver = new PraetorResolver(client);
        NameResolverRegistry.getDefaultRegistry().register(resolver);
    }

    @AfterEach
    void stop() {
        if (channel != null) {
            channel.shutdownNow();
        }
        NameResolverRegistry.getDefaultRegistry().deregister(resolver);
        client.close();
        agent.close();
        servers.forEach(GrpcEcho::close);
    }

    private void open(String target) {
        channel = NettyChannelBuilder.forTarget(target, InsecureChannelCredentials.create())
                .defaultLoadBalancingPolicy("round_robin")
                .build();
    }

    /** Starts a server and registers it with the agent. */
    private Registration startServer(String name, Service service) throws IOException {
        GrpcEcho server = new GrpcEcho(name);
        servers.add(server);
        return client.services().register(service.id(name).port(server.port()));
    }

    private static Set<String> respondingInstances(Channel channel) {
        return Stream.generate(() -> GrpcEcho.serverName(channel)).limit(6).collect(Collectors.toSet());
    }

    private void awaitResponsesFrom(String... names) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> respondingInstances(channel).equals(Set.of(names)));
    }

    private void awaitUnavailable(String message) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThatExceptionOfType(StatusRuntimeException.class)
                        .isThrownBy(() -> GrpcEcho.serverName(channel))
                        .satisfies(rejection ->
                                assertThat(rejection.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE))
                        .withMessageContaining(message));
    }

    @Test
    void channelTracksAddedAndRemovedInstances() throws IOException {
        open("praetor:///orders");
        awaitUnavailable("No healthy instance of orders");
        Registration one = startServer("one", ORDERS);
        awaitResponsesFrom("one");
        Registration other = startServer("other", ORDERS);
        awaitResponsesFrom("one", "other");
        one.close();
        awaitResponsesFrom("other");
        other.close();
        servers.forEach(GrpcEcho::close);
        awaitUnavailable("No healthy instance of orders");
        startServer("late", ORDERS);
        awaitResponsesFrom("late");
    }

    @Test
    void targetSelectsInstancesByTagAndFilter() throws IOException {
        startServer("one", ORDERS.tag("v1").meta("zone", "a"));
        startServer("two", ORDERS.tag("v2").meta("zone", "a"));
        startServer("three", ORDERS.tag("v2").meta("zone", "b"));
        open("praetor:///orders?tag=v2&filter=Service.Meta.zone%20%3D%3D%20a");
        awaitResponsesFrom("two");
    }

    @Test
    void instanceAddressMayBeAHostName() throws IOException {
        startServer("one", ORDERS.address("localhost"));
        open("praetor:///orders");
        awaitResponsesFrom("one");
    }

    @Test
    @DisplayName("praetor://dc2/orders is the service in the datacenter dc2")
    void authorityOfATargetIsADatacenter() throws IOException {
        startServer("one", ORDERS);
        open("praetor://dc1/orders");
        awaitResponsesFrom("one");
        channel.shutdownNow();
        open("praetor://dc2/orders");
        awaitUnavailable("No path to datacenter");
    }

    @Test
    void callsFailUntilAnAgentResponds() throws IOException {
        int port = agent.httpPort();
        agent.kill();
        open("praetor:///orders");
        awaitUnavailable("No healthy instance of orders");
        agent = TestAgent.launch(Executable.path(), directory, List.of("-dev", "-http-port", Integer.toString(port)));
        startServer("one", ORDERS);
        awaitResponsesFrom("one");
    }

    @ParameterizedTest
    @ValueSource(strings = {"praetor:orders", "praetor:///", "praetor:///orders/7"})
    void rejectsATargetWithoutAService(String target) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> open(target))
                .withMessageContaining("praetor:///orders")
                .withMessageContaining(target);
    }
}
