package dev.praetor.agent.limit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RemoteCallLimitTest {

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
        Router limited = new RemoteCallLimit(silent, "dc1");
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
