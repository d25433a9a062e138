package dev.praetor.agent.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryMetaBuilder;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The work that a past read of a service leaves in the agent cache. */
class UnreadEntryTest {

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final AgentCache cache = new AgentCache(this::callServer, clock, timers, new Random(1), 10);
    private final List<CheckServiceNode> instances = new ArrayList<>();
    private long index = 1;
    private int responses;
    private int measuredInstances;
    private PendingReply<Boolean> change = new PendingReply<>();

    @SuppressWarnings("unchecked") // only one method is in use
    private <Q, R> Reply<RpcResponse<R>> callServer(Method<Q, R> method, Q request, Caller caller) {
        QueryOptions options = ((ServiceSpecificRequest) request).options();
        change = new PendingReply<>();
        return (options.minQueryIndex() < index ? Reply.of(true) : change).map(_ -> {
            responses++;
            QueryMeta meta = new QueryMetaBuilder()
                    .index(index)
                    .backend(QueryMeta.STREAMING)
                    .build();
            return new RpcResponse<>((R) new IndexedCheckServiceNodes(List.copyOf(instances), meta), Encodings.NONE);
        });
    }

    /** Whatever measures or encodes an instance reads its tag. */
    private CheckServiceNode instance(String id) {
        List<String> tags = new AbstractList<>() {
            @Override
            public String get(int position) {
                measuredInstances++;
                return "t".repeat(1000);
            }

            @Override
            public int size() {
                return 1;
            }
        };
        return new CheckServiceNode(
                null, new NodeServiceBuilder().id(id).tags(tags).build(), null);
    }

    private Reply<Cached<IndexedCheckServiceNodes>> read() {
        return cache.read(
                CacheRequest.refreshed(
                        HealthMethods.SERVICE_NODES,
                        options -> new ServiceSpecificRequestBuilder()
                                .options(options)
                                .build(),
                        found -> found.meta().index(),
                        ""),
                new QueryOptionsBuilder().useCache(true).build());
    }

    private void readServiceOf(int size) {
        for (int number = 0; number < size; number++) {
            instances.add(instance("web" + number));
        }
        read().whenDone(_ -> {});
        timers.advance(Duration.ZERO);
        responses = 0;
        measuredInstances = 0;
    }

    /** Changes the service once a second. */
    private void changeFor(int seconds) {
        for (int second = 0; second < seconds; second++) {
            index++;
            change.succeed(true);
            timers.advance(Duration.ofSeconds(1));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {300, 3000})
    void aChangeMeasuresOnlyTheInstancesThatItTouches(int size) {
        readServiceOf(size);
        instances.set(100, instance("changed"));
        changeFor(1);
        instances.add(50, instance("added"));
        changeFor(1);
        instances.remove(200);
        changeFor(1);

        assertThat(responses).isEqualTo(3);
        assertThat(measuredInstances).isBetween(4, 10);
    }

    /** An outage can begin at any time, and the next reader then gets whatever the entry holds. */
    @ParameterizedTest
    @ValueSource(ints = {3, 300})
    void anUnreadEntryFollowsEveryChange(int size) {
        readServiceOf(size);

        changeFor(1500);

        assertThat(responses).isEqualTo(1500);
    }
}
