package dev.praetor.server.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.build.Seed;
import dev.praetor.build.SeedSource;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.EventCursor;
import dev.praetor.model.heartbeat.HeartbeatRequest;
import dev.praetor.model.heartbeat.RivalQuery;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.heartbeat.Fleet.Agent;
import dev.praetor.server.heartbeat.HeartbeatsTest.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every process here has the same name, node ID and address. */
class ProcessAdmissionTest {

    private static final AgentDetails WEB = Fleet.details("web", 1);

    private final Fleet fleet = new Fleet(Seed.VALUE, AclSettings.OFF);

    @AfterEach
    void close() {
        fleet.close();
    }

    private Agent startAt(int server) {
        return fleet.join(WEB, "", List.of(), List.of(Fleet.SERVERS.get(server)));
    }

    private Agent holderAt(int server) {
        Agent holder = startAt(server);
        fleet.advance(2);
        assertThat(holder.admitted).isTrue();
        return holder;
    }

    @ParameterizedTest
    @CsvSource({"1", "2"})
    void cloneIsRejectedAndItsLeaveChangesNothing(int server) {
        Agent original = startAt(1);
        fleet.advance(2);
        Agent clone = startAt(server);
        Agent leavesAtOnce = startAt(server);
        leavesAtOnce.leave();
        fleet.advance(60);
        clone.leave();
        fleet.advance(60);
        assertThat(clone.error).contains("another node at 10.0.0.1, which also has this agent's node ID");
        assertThat(clone.wasAdmitted || leavesAtOnce.wasAdmitted).isFalse();
        assertThat(original.admitted).isTrue();
        assertThat(original.error).isEmpty();
        assertThat(fleet.health("web")).isEqualTo("passing");
        assertThat(fleet.everCritical).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "1, 16", "2, 16"})
    void restartedAgentIsAdmittedWithinSecondsAndNeverFails(int server, int downtime) {
        holderAt(1).close();
        fleet.advance(downtime - 1);
        Agent restarted = startAt(server);
        fleet.advance(4);
        assertThat(restarted.admitted).isTrue();
        fleet.advance(60);
        assertThat(restarted.error).isEmpty();
        assertThat(fleet.everCritical).isEmpty();
    }

    private HeartbeatReceiver receiverHeldBy(String processSecret) {
        HeartbeatReceiver receiver =
                new HeartbeatReceiver(fleet.servers[0].node.heartbeats().members(), fleet.cluster.clock, 7);
        receiver.receive(heartbeat(processSecret));
        return receiver;
    }

    private static HeartbeatRequest heartbeat(String processSecret) {
        return new HeartbeatRequest(
                "dc1", WEB, false, 0, EventCursor.NONE, Duration.ZERO, processSecret, 0, "", new WriteRequest(""));
    }

    @Test
    void processThatIsCheckedTwiceIsNotItsOwnRival() {
        HeartbeatReceiver receiver = receiverHeldBy("dead");
        List<Outcome<Boolean>> found = new ArrayList<>();
        receiver.findRival(new RivalQuery(WEB, "restarted")).whenDone(found::add);
        receiver.findRival(new RivalQuery(WEB, "clone")).whenDone(found::add);
        receiver.receive(heartbeat("restarted"));
        assertThat(found).containsExactly(new Outcome.Success<>(false), new Outcome.Success<>(true));
        receiver.detachAll();
    }

    @Test
    void serverHoldsOnlyAFewSmallQueriesPerAgent() {
        HeartbeatReceiver receiver = receiverHeldBy("holder");
        List<Outcome<Boolean>> found = new ArrayList<>();
        receiver.findRival(new RivalQuery(WEB, "x".repeat(AgentRules.MAX_LENGTH + 1)))
                .whenDone(found::add);
        assertThat(found).hasSize(1);
        for (int number = 0; number <= HeartbeatReceiver.MAX_RIVAL_QUERIES; number++) {
            receiver.findRival(new RivalQuery(WEB, "other")).whenDone(found::add);
        }
        assertThat(found).containsExactly(new Outcome.Success<>(false), new Outcome.Success<>(false));
        receiver.detachAll();
    }

    @Test
    void restartedAgentIsAdmittedBesideARejectedCloneAndAFrozenServer() {
        Agent original = holderAt(1);
        Agent clone = fleet.join(WEB, "", Fleet.SERVERS);
        fleet.advance(30);
        original.close();
        fleet.cluster.freeze(2);
        Agent restarted = startAt(0);
        fleet.advance(6);
        assertThat(restarted.admitted).isTrue();
        fleet.advance(60);
        assertThat(clone.wasAdmitted).isFalse();
        assertThat(fleet.everCritical).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void cloneGetsTheNodeOnlyAfterItHasFailedAndThenKeepsIt(int server) {
        Agent original = holderAt(1);
        Agent clone = startAt(server);
        fleet.advance(30);
        original.frozen = true;
        fleet.advance(12);
        assertThat(clone.wasAdmitted).isFalse();
        fleet.advance(20);
        assertThat(fleet.everCritical).containsExactly("web");
        assertThat(clone.admitted).isTrue();

        original.frozen = false;
        fleet.advance(30);
        assertThat(original.admitted).isFalse();
        assertThat(original.error).contains("also has this agent's node ID");
        assertThat(clone.admitted).isTrue();
    }

    @ParameterizedTest
    @SeedSource(count = 2)
    void cloneStaysOutWhileTheHolderChangesServers(long seed) {
        Random random = new Random(seed);
        Agent original = fleet.join(WEB, "", Fleet.SERVERS);
        fleet.advance(2);
        Agent clone = fleet.join(WEB, "", Fleet.SERVERS);
        fleet.advance(10);
        for (int round = 0; round < 10; round++) {
            List.of(Fault.KILLED, Fault.FROZEN, Fault.CUT_OFF, Fault.UNREACHABLE)
                    .get(random.nextInt(4))
                    .inject(fleet, original.server(), 1 + random.nextInt(30));
            fleet.advance(20);
        }
        assertThat(clone.wasAdmitted).isFalse();
        assertThat(original.admitted).isTrue();
        assertThat(fleet.everCritical).isEmpty();
    }
}
