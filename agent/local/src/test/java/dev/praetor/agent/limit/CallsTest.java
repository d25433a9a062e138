package dev.praetor.agent.limit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.metrics.ManualMetrics;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallsTest {

    private final ManualClock clock = new ManualClock();
    private final Metrics metrics = ManualMetrics.create(clock, new ManualTimers(clock));
    private final List<String> events = new ArrayList<>();
    private final Calls calls = new Calls(this::deliver, () -> new RateLimit(1, 1), metrics, clock);

    private <Q, R> Reply<RpcResponse<R>> deliver(Method<Q, R> method, Q request, Caller caller) {
        events.add("delivered");
        return Reply.of(RpcResponse.written(method.replyCodec().zero(), 7));
    }

    private void write() {
        calls.call(KvMethods.APPLY, KvMethods.APPLY.requestCodec().zero(), Caller.SELF)
                .whenDone(outcome -> events.add(
                        outcome instanceof Outcome.Failure<?>(Throwable cause) ? cause.getMessage() : "succeeded"));
    }

    private void observeAs(String name) {
        calls.observe(new Calls.Observer() {
            @Override
            public <Q> void responded(Method<Q, ?> method, Q request, RpcResponse<?> response) {
                events.add(name + " saw " + method.name() + " at " + response.writeIndex());
            }
        });
    }

    @Test
    void observersSeeAResponseInTheirOrderBeforeTheCaller() {
        observeAs("first");
        observeAs("second");
        write();
        assertThat(events)
                .containsExactly("delivered", "first saw KVS.Apply at 7", "second saw KVS.Apply at 7", "succeeded");
    }

    @Test
    void aCallAboveTheLimitIsCountedButNotDelivered() {
        write();
        write();
        assertThat(events).containsExactly("delivered", "succeeded", "RPC rate limit exceeded");
        assertThat(new String(metrics.json(), UTF_8))
                .contains("\"consul.client.rpc\",\"Count\":2,", "\"consul.client.rpc.exceeded\",\"Count\":1,");
    }
}
