package dev.praetor.server.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.AgentDetailsBuilder;
import dev.praetor.model.heartbeat.EventCursor;
import dev.praetor.model.heartbeat.HeartbeatRequest;
import dev.praetor.model.request.WriteRequest;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class VerifiedAgentsTest {

    private static final AgentDetails WEB = Fleet.details("Web", 1);

    private final VerifiedAgents verified = new VerifiedAgents();

    private static HeartbeatRequest heartbeat(AgentDetails agent) {
        return new HeartbeatRequest(
                "dc1", agent, false, 0, EventCursor.NONE, Duration.ZERO, "process", 0, "", new WriteRequest("token"));
    }

    @Test
    void processWithARejectedTokenCannotChangeItsDetails() {
        verified.add(heartbeat(WEB), 0);
        verified.reject(heartbeat(WEB), "ACL not found");
        AgentDetails keptLonger = AgentDetailsBuilder.from(WEB)
                .reconnectTimeout(Duration.ofDays(365))
                .build();
        assertThat(verified.covers(heartbeat(WEB), 1)).isTrue();
        assertThat(verified.covers(heartbeat(keptLonger), 1)).isFalse();
    }

    @Test
    void forgetsTheAgentsThatASnapshotLacks() {
        HeartbeatRequest gone = heartbeat(Fleet.details("db", 2));
        verified.add(heartbeat(WEB), 0);
        verified.add(gone, 0);
        verified.retain("web"::equals);
        assertThat(verified.covers(heartbeat(WEB), 1)).isTrue();
        assertThat(verified.covers(gone, 1)).isFalse();
    }
}
