package dev.praetor.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.praetor.agent.stream.ConsulPeering;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.settings.QueryTimes;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.delivery.CallTimes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class DeliveryTest {

    @AutoClose
    private final Loops loops = Loops.create(1);

    private final ConsulPeering peering = new ConsulPeering(
            () -> false,
            new Dialer(loops, TransportSecurity.PLAIN),
            () -> fail("these servers do not run Consul"),
            new CallTimes(() -> Duration.ZERO, Duration.ZERO, QueryTimes.DEFAULT),
            new ManualTimers(new ManualClock()));

    @Test
    void limitsEachRemoteDatacenterButNotTheLocalOne() {
        Map<String, Integer> sent = new HashMap<>();
        Router silent = new Router() {
            @Override
            public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
                sent.merge(method.routing().datacenter().apply(request), 1, Integer::sum);
                return new PendingReply<>();
            }
        };
        Router limited = new Delivery("dc1", peering, silent, silent);
        for (String datacenter : List.of("dc2", "dc3", "dc1")) {
            ServiceSpecificRequest request =
                    new ServiceSpecificRequestBuilder().datacenter(datacenter).build();
            for (int i = 0; i < 17_000; i++) {
                limited.call(HealthMethods.SERVICE_NODES, request, Caller.SELF);
            }
        }
        assertThat(sent).isEqualTo(Map.of("dc2", 16_384, "dc3", 8_192, "dc1", 17_000));
    }
}
