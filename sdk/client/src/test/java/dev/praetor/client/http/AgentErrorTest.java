package dev.praetor.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentErrorTest {

    private static AgentResponse response(int status, String message) {
        return new AgentResponse(status, Map.of("x-consul-default-acl-policy", "deny"), message.getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource({
        "/v1/config, rpc error making call: No cluster leader, true",
        "/v1/config, rpc error making call: rpc error making call: EOF, true",
        "/v1/config, No known Consul servers, true",
        "/v1/acl/token, Failed to apply token write request: leadership lost while committing log, true",
        "/v1/config, discovery chain \"raft-leader\" uses inconsistent protocols, false",
        "/v1/config, Bad ConnectTimeout -1s, false",
        "/v1/kv/a, rpc error making call: No path to datacenter, false",
        "/v1/kv/a, failed to write \"No path to datacenter\", true",
        "/v1/catalog/nodes, Failed to create boolean expression evaluator: No cluster leader, false"
    })
    void retriesDependOnTheErrorAndNotOnWhatItQuotes(String path, String message, boolean temporary) {
        assertThat(ServerFailure.isTemporary(Request.get(path), response(500, message)))
                .isEqualTo(temporary);
    }

    @Test
    void onlyAMissingLeaderOrServerProvesThatAWriteHadNoEffect() {
        assertThat(new ServerFailure(response(500, "No known Consul servers")).hadNoEffect())
                .isTrue();
        assertThat(new ServerFailure(response(500, "No cluster leader")).hadNoEffect())
                .isTrue();
        assertThat(new ServerFailure(
                                response(500, "rpc error making call: No cluster leader: this cluster is not active"))
                        .hadNoEffect())
                .isTrue();
        assertThat(new ServerFailure(response(500, "invalid session No cluster leader")).hadNoEffect())
                .isFalse();
    }

    @Test
    void deniedKeyDoesNotLookLikeAnUnknownToken() {
        assertThat(response(403, "rpc error making call: ACL not found").isUnknownToken())
                .isTrue();
        assertThat(response(403, "Permission denied: no 'key:read' on \"ACL not found\"")
                        .isUnknownToken())
                .isFalse();
    }

    @Test
    void unverifiedTokenIsAnOutage() {
        assertThat(AgentError.parse("ACL not found locally, and the leader cannot verify the token; try again"))
                .isEqualTo(AgentError.UNAVAILABLE);
    }
}
