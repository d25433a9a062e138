package dev.praetor.envoy.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.proxy.ProxyIdentity;
import dev.praetor.envoy.resource.Evaluator;
import dev.praetor.envoy.resource.UnavailableException;
import org.junit.jupiter.api.Test;

class OversizedPolicyTest {

    private static String policyWhenIntentionsFail(RuntimeException failure) {
        return new ProxyIdentity(Proxy.SIDECAR, "web").policy(new Evaluator(_ -> {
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
