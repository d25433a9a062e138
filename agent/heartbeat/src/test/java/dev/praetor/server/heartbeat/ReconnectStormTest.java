package dev.praetor.server.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.build.Seed;
import dev.praetor.model.heartbeat.EventCursor;
import dev.praetor.model.heartbeat.HeartbeatRequest;
import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.model.heartbeat.HeartbeatTimings;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.auth.AclSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReconnectStormTest {

    private final Fleet fleet = new Fleet(Seed.VALUE, AclSettings.OFF);

    @AfterEach
    void close() {
        fleet.close();
    }

    private Fleet.Agent disconnectedDuringBacklog() {
        Fleet.Agent agent = fleet.join("web");
        fleet.advance(2);
        agent.frozen = true;
        fleet.cluster.handshakeBacklog = true;
        return agent;
    }

    @Test
    void agentThatCannotReconnectDuringABacklogStaysPassing() {
        Fleet.Agent agent = disconnectedDuringBacklog();
        fleet.advance(90);
        fleet.cluster.handshakeBacklog = false;
        agent.frozen = false;
        fleet.advance(40);
        assertThat(fleet.everCritical).isEmpty();

        agent.close();
        fleet.advance(20);
        assertThat(fleet.health("web")).isEqualTo("critical");
    }

    @Test
    void endlessBacklogDoesNotHideADeadAgent() {
        disconnectedDuringBacklog();
        fleet.advance((int) Liveness.MAX_EXTENSION.toSeconds() + 20);
        assertThat(fleet.health("web")).isEqualTo("critical");
    }

    @Test
    void serverThatIsCutOffSendsItsAgentsAwayGradually() {
        long epoch = 7;
        HeartbeatReceiver receiver =
                new HeartbeatReceiver(fleet.servers[0].node.heartbeats().members(), fleet.cluster.clock, epoch);
        List<Outcome<HeartbeatResponse>> responses = new ArrayList<>();
        int batch = HeartbeatReceiver.MIN_SENT_AWAY_PER_TICK;
        for (int number = 0; number < 3 * batch; number++) {
            HeartbeatRequest request = new HeartbeatRequest(
                    "dc1",
                    Fleet.details("agent-" + number, number),
                    false,
                    0,
                    new EventCursor(epoch, 0),
                    Duration.ZERO,
                    "secret",
                    0,
                    "",
                    new WriteRequest(""));
            // The first heartbeat of a process does not wait.
            receiver.receive(request).whenDone(_ -> {});
            receiver.receive(request).whenDone(responses::add);
        }

        receiver.update(conditions(true));
        receiver.tick(false);
        assertThat(responses).hasSize(batch);
        receiver.tick(false);
        assertThat(responses).hasSize(2 * batch).allMatch(ReconnectStormTest::isCutOff);

        responses.clear();
        receiver.update(conditions(false));
        fleet.advance(5);
        receiver.tick(false);
        assertThat(responses).hasSize(batch).noneMatch(ReconnectStormTest::isCutOff);
        receiver.detachAll();
    }

    private static HeartbeatReceiver.Conditions conditions(boolean cutOff) {
        return new HeartbeatReceiver.Conditions(HeartbeatTimings.DEFAULT, new ServerList(List.of(), 0), cutOff);
    }

    private static boolean isCutOff(Outcome<HeartbeatResponse> outcome) {
        return ((Outcome.Success<HeartbeatResponse>) outcome).value().cutOff();
    }
}
