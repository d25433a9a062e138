package dev.praetor.agent.config;

import static dev.praetor.agent.config.ConfigFixture.assertCollected;

import org.junit.jupiter.api.Test;

final class RequestLimitsModeTest {

    /** Consul's Helm chart writes this spelling. */
    @Test
    void anInvalidModeNamesTheValidOnes() {
        assertCollected(
                "limits { request_limits { mode = \"enforce\" } }",
                "limits.request_limits.mode: invalid mode: \"enforce\"; use \"disabled\", \"permissive\" or"
                        + " \"enforcing\"");
    }
}
