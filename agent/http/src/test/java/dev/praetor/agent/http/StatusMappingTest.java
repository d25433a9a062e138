package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.FeatureErrors;
import dev.praetor.protocol.RpcException;
import org.junit.jupiter.api.Test;

class StatusMappingTest {

    @Test
    void unavailableFeatureIs501AfterForwarding() {
        String error = FeatureErrors.unfinished("WIDGET", ClusterVersion.NEWEST, ClusterVersion.SHARED);
        RpcException forwarded = RpcException.received("rpc error making call: raft apply failed: " + error);
        assertThat(StatusMapping.response(forwarded).status()).isEqualTo(501);
    }
}
