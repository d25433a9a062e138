package dev.praetor.agent.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigFixture;
import dev.praetor.agent.limit.Calls;
import dev.praetor.agent.limit.RateLimit;
import dev.praetor.base.metrics.ManualMetrics;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.grpc.http2.GrpcObserver;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.ConnectionPool;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.client.PoolSettings;
import dev.praetor.rpc.delivery.ServerProbe;
import dev.praetor.rpc.select.Network;
import dev.praetor.rpc.select.ServerHealth;
import dev.praetor.server.members.GossipServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings that disable local reads and the results for an outage. */
final class ClientReadsTest {

    private static final String NO_SERVERS = "No known Consul servers";

    private boolean reachable = true;
    private boolean streamRequested;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "use_local_reads = true | true | true",
                "use_local_reads = false | false | false",
                "use_streaming_backend = false | false | true",
                "acl { enabled = true, down_policy = \"deny\" } | true | false",
                "acl { enabled = true, down_policy = \"extend-cache\" } | true | true",
                "acl { down_policy = \"deny\" } | true | false",
                "acl { enabled = false, down_policy = \"deny\" } | true | true"
            })
    void settingsSelectTheSteps(String setting, boolean opensViews, boolean survivesOutage) throws ConfigException {
        ManualClock clock = new ManualClock();
        ManualTimers timers = new ManualTimers(clock);
        Metrics metrics = ManualMetrics.create(clock, timers);
        // The servers have ACLs.
        LocalPermissions permissions =
                setting.contains("enabled = false") ? LocalPermissions.OFF : _ -> Reply.of(Permissions.UNLIMITED);
        try (Loops loops = Loops.create(1)) {
            Dialer dialer = new Dialer(loops, TransportSecurity.PLAIN);
            try (ConnectionPool pool = new ConnectionPool(dialer, PoolSettings.CLIENT);
                    ClientReads reads = new ClientReads(
                            ConfigFixture.dev(setting),
                            new ClientReads.Context("dc1", permissions, metrics, clock, timers, new Random(1)),
                            servers(dialer, pool, clock, timers),
                            GrpcObserver.NONE)) {
                for (int read = 0; read < 5; read++) {
                    assertThat(resolves(reads)).isTrue();
                }
                assertThat(streamRequested).isEqualTo(opensViews);
                reachable = false;
                assertThat(resolves(reads)).isEqualTo(survivesOutage);
            }
        }
    }

    private ClientReads.Servers servers(Dialer dialer, ConnectionPool pool, ManualClock clock, ManualTimers timers) {
        GossipServers none =
                new GossipServers(List::of, () -> 1, _ -> true, new Random(1), () -> streamRequested = true);
        ServerProbe probe = new ServerProbe(pool);
        ServerHealth health = new ServerHealth(
                none,
                probe,
                new ServerHealth.Context(Network.LAN, clock, timers, Runnable::run, new Random(1), () -> {}));
        Calls calls = new Calls(this::callServer, () -> RateLimit.UNLIMITED, ManualMetrics.create(), clock);
        return new ClientReads.Servers(calls, dialer, health, probe);
    }

    private static boolean resolves(ClientReads reads) {
        ServiceSpecificRequest request = new ServiceSpecificRequestBuilder()
                .serviceName("web")
                .options(new QueryOptionsBuilder()
                        .allowStale(true)
                        .maxStaleDuration(Duration.ofDays(1))
                        .build())
                .build();
        List<Outcome<?>> outcomes = new ArrayList<>();
        reads.dnsRouter()
                .call(HealthMethods.SERVICE_NODES, request, Caller.SELF)
                .whenDone(outcomes::add);
        return outcomes.getFirst() instanceof Outcome.Success<?>;
    }

    private <Q, R> Reply<RpcResponse<R>> callServer(Method<Q, R> method, Q request, Caller caller) {
        return reachable
                ? Reply.of(new RpcResponse<>(method.replyCodec().zero(), Encodings.NONE))
                : Reply.failed(new RpcException(NO_SERVERS));
    }
}
