package dev.praetor.server.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.build.Seed;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.ForceLeaveRequest;
import dev.praetor.model.heartbeat.RestartNotice;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.HeartbeatMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RestartMethods;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.settings.CleanupSettings;
import dev.praetor.server.TestServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RestartWindowTest {

    private static final AgentDetails WEB = Fleet.details("web", 1);

    private final Fleet fleet = new Fleet(Seed.VALUE, AclSettings.OFF);
    private final Fleet.Agent agent = fleet.join(WEB, "", Fleet.SERVERS);

    RestartWindowTest() {
        fleet.advance(2);
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    /** Calls a follower, which takes a second. */
    private <Q> boolean call(Method<Q, Boolean> method, Q request) {
        List<Outcome<Boolean>> results = new ArrayList<>();
        fleet.servers[(fleet.leader() + 1) % 3]
                .node
                .router()
                .call(method, request, Caller.SELF)
                .map(response -> response.value())
                .whenDone(results::add);
        fleet.advance(1);
        return switch (results.getFirst()) {
            case Outcome.Success<Boolean>(Boolean value) -> value;
            case Outcome.Failure<Boolean>(Throwable cause) -> throw new IllegalStateException(cause);
        };
    }

    private boolean plan(String name, String id) {
        return call(RestartMethods.PLAN, new RestartNotice("", name, id, TestServer.NO_TOKEN));
    }

    private void stopForRestart() {
        assertThat(plan("web", WEB.id())).isTrue();
        agent.close();
    }

    @Test
    void agentThatReturnsAfterItsHeartbeatsExpiredIsNeverCritical() {
        stopForRestart();
        fleet.advance(25);
        assertThat(fleet.servers[0].node.heartbeats().members().isAlive(WEB)).isFalse();

        fleet.join(WEB, "", Fleet.SERVERS);
        fleet.advance(60);

        assertThat(fleet.everCritical).isEmpty();
    }

    @Test
    void newLeaderKeepsTheWindowAndItsEnd() {
        stopForRestart();
        fleet.kill(fleet.leader());
        fleet.advance(28);
        assertThat(fleet.servers[fleet.leader()].node.heartbeats().members().isAlive(WEB))
                .isFalse();
        assertThat(fleet.everCritical).isEmpty();

        fleet.advance(3);

        assertThat(fleet.health("web")).isEqualTo("critical");
    }

    @Test
    void failedAgentGetsNoFurtherWindow() {
        stopForRestart();
        fleet.advance(25);

        assertThat(plan("web", WEB.id())).isFalse();
        fleet.advance(5);

        assertThat(fleet.health("web")).isEqualTo("critical");
    }

    @Test
    void noticeMustNameTheAgentExactly() {
        assertThat(plan("WEB", WEB.id())).isFalse();
        assertThat(plan("web", Fleet.details("web", 2).id())).isFalse();
        agent.close();

        fleet.advance(21);

        assertThat(fleet.health("web")).isEqualTo("critical");
    }

    @Test
    void serverThatIsDownDoesNotPreventTheWindow() {
        fleet.kill((fleet.leader() + 2) % 3);
        fleet.advance(5);
        stopForRestart();

        fleet.advance(28);

        assertThat(fleet.everCritical).isEmpty();
    }

    @Test
    void forceLeaveDoesNotWaitForTheWindow() {
        stopForRestart();
        fleet.advance(21);

        call(HeartbeatMethods.FORCE_LEAVE_AGENT, new ForceLeaveRequest("", "web", false, TestServer.NO_TOKEN));

        assertThat(fleet.health("web")).isEqualTo("absent");
    }

    @Test
    void deadNodeCleanupWaitsForTheWindow() {
        fleet.servers[fleet.leader()].node.cleanup().configure(new CleanupSettings(Duration.ofSeconds(5), 1));
        stopForRestart();
        fleet.advance(28);
        assertThat(fleet.health("web")).isEqualTo("passing");

        fleet.advance(5);

        assertThat(fleet.health("web")).isEqualTo("absent");
    }
}
