package dev.praetor.agent.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigFixture;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.grpc.ResponseListener;
import dev.praetor.grpc.http2.ClientConnection;
import dev.praetor.model.request.CatalogResponse;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Takes the methods from their declarations, so that a new query for a service cannot bypass {@link ServiceReads}. */
final class ServiceReadsTest {

    private static final int WATCHERS = 2 * LoadQueue.LOCAL_LIMIT;

    private final ManualClock clock = new ManualClock();
    private int sent;

    static Stream<Named<Method<?, ?>>> queriesForAService() {
        return AllMethods.list().stream()
                .filter(method -> method.requestCodec().zero() instanceof ServiceSpecificRequest)
                .map(method -> Named.of(method.name(), method));
    }

    @ParameterizedTest
    @MethodSource("queriesForAService")
    void identicalWatchersShareACatalogResponse(Method<ServiceSpecificRequest, ?> method) throws ConfigException {
        watch(method, 5, "use_streaming_backend = false");
        assertThat(sent).isEqualTo(method.replyCodec().zero() instanceof CatalogResponse ? 1 : WATCHERS);
    }

    @ParameterizedTest
    @MethodSource("queriesForAService")
    void firstQueriesWaitInTheLoadQueue(Method<ServiceSpecificRequest, ?> method) throws ConfigException {
        watch(method, 0, "use_streaming_backend = true");
        assertThat(sent).isEqualTo(LoadQueue.LOCAL_LIMIT);
    }

    private void watch(Method<ServiceSpecificRequest, ?> method, long index, String setting) throws ConfigException {
        ServiceSpecificRequest request = new ServiceSpecificRequestBuilder()
                .serviceName("web")
                .options(new QueryOptionsBuilder()
                        .minQueryIndex(index)
                        .maxQueryTime(Duration.ofMinutes(1))
                        .build())
                .build();
        ServiceReads.Streams streams =
                new ServiceReads.Streams(new NoStreams(), _ -> true, new ManualTimers(clock), new Random(1));
        try (ServiceReads reads = new ServiceReads(ConfigFixture.dev(setting), this::send, _ -> true, clock, streams)) {
            for (int watcher = 0; watcher < WATCHERS; watcher++) {
                reads.router().call(method, request, Caller.SELF).whenDone(_ -> {});
            }
        }
    }

    private <Q, R> Reply<RpcResponse<R>> send(Method<Q, R> method, Q request, Caller caller) {
        sent++;
        return new PendingReply<>();
    }

    private static final class NoStreams implements Subscriptions {
        @Override
        public ClientConnection.CallHandle subscribe(byte[] request, ResponseListener events) {
            throw new AssertionError("a stream was opened");
        }

        @Override
        public void close() {}
    }
}
