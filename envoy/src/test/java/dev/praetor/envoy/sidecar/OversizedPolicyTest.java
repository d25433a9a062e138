package dev.praetor.envoy.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.proxy.ProxyKey;
import dev.praetor.envoy.resource.Evaluator;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import org.junit.jupiter.api.Test;

class OversizedPolicyTest {

    private static String policyWhenIntentionsFail(RuntimeException failure) {
        Proxy proxy = Proxy.of(
                new NodeServiceBuilder()
                        .kind(Proxy.SIDECAR)
                        .proxy(new ConnectProxyConfigBuilder()
                                .destinationServiceName("web")
                                .build())
                        .build(),
                "dc1");
        return new ProxyKey("n1", "proxy").policy(new Evaluator(key -> {
            if (key instanceof Input.Registration) {
                return proxy;
            }
            throw failure;
        }));
    }

    @Test
    void aMemoryLimitOutdatesTheEnforcedIntentionsButAnOutageDoesNot() {
        assertThat(policyWhenIntentionsFail(MemoryLimitException.tooLarge("too large")))
                .isEqualTo("oversized");
        assertThat(policyWhenIntentionsFail(UnavailableException.waiting("no servers")))
                .isEmpty();
    }
}
