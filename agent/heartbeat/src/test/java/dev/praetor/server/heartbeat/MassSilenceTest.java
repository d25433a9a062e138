package dev.praetor.server.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.heartbeat.Fleet.Agent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MassSilenceTest {

    private final Fleet fleet = new Fleet(Seed.VALUE, AclSettings.OFF);

    @AfterEach
    void close() {
        fleet.close();
    }

    /** The heartbeats are spread over the interval, as in a real fleet. */
    private List<Agent> join(int count) {
        List<Agent> agents = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            agents.add(fleet.join("n" + number));
            fleet.advance(1);
        }
        fleet.advance(10);
        return agents;
    }

    @Test
    void outageOfTheNetworkFailsOnlyTheAgentThatDiedInIt() {
        List<Agent> agents = join(12);
        agents.forEach(agent -> agent.frozen = true);
        agents.getFirst().close();
        fleet.advance(50);
        for (Agent agent : agents) {
            agent.frozen = false;
            fleet.advance(1);
        }
        fleet.advance(30);
        assertThat(fleet.everCritical).containsExactly("n0");
    }

    @Test
    void pauseEndsAndSparesNobodyWhoDiesLater() {
        List<Agent> agents = join(12);
        agents.subList(0, 10).forEach(Agent::close);
        fleet.advance(20);
        agents.get(10).close();
        fleet.advance(20);
        assertThat(fleet.everCritical).containsExactly("n10");
        fleet.advance(20);
        assertThat(fleet.everCritical).containsExactly("n10");
        fleet.advance(10);
        assertThat(fleet.everCritical).hasSize(11);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "4, 4", "6, 18", "6, 12"})
    void fewAgentsOrAtMostHalfFailInTheUsualTime(int dead, int all) {
        join(all).subList(0, dead).forEach(Agent::close);
        fleet.advance(20);
        assertThat(fleet.everCritical).hasSize(dead);
    }

    @Test
    void agentsThatDieOneAfterAnotherFailInTheUsualTime() {
        List<Agent> agents = join(8);
        for (int step = 0; step < 12; step++) {
            if (step < 8) {
                agents.get(step).close();
            }
            fleet.advance(5);
            assertThat(fleet.everCritical.size()).isGreaterThanOrEqualTo(Math.min(8, step - 2));
        }
    }

    @Test
    void forceLeaveWorksDuringAPause() {
        join(6).forEach(Agent::close);
        fleet.advance(25);
        fleet.servers[fleet.leader()]
                .node
                .heartbeats()
                .members()
                .forceLeave("n0", false)
                .whenDone(_ -> {});
        fleet.advance(2);
        assertThat(fleet.health("n0")).isEqualTo("absent");
        assertThat(fleet.health("n1")).isEqualTo("passing");
    }
}
