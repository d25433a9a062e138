package dev.praetor.agent.antientropy;

import dev.praetor.build.Seed;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs an agent's anti-entropy against a real server in generated histories. Once the servers are reachable, no endpoint
 * passes whose check fails, every healthy instance that was accepted is listed, and nothing removed remains. At no time does
 * an endpoint return to discovery that the agent has not seen healthy.
 */
class AntiEntropySimulationTest {

    /** A history with few kinds of fault has more of each. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "FULL_STORE",
                "DELETED_TOKENS",
                "OUTAGES NODE_ONLY_AGENT_TOKEN",
                "FULL_STORE DELETED_TOKENS OUTAGES RESTARTS SUSPICIONS",
                "FULL_STORE DELETED_TOKENS OUTAGES RESTARTS SUSPICIONS NODE_ONLY_AGENT_TOKEN",
                "FULL_STORE DELETED_TOKENS OUTAGES RESTARTS SUSPICIONS DELETED_AGENT_TOKEN",
                "CONSUL_SERVERS OUTAGES RESTARTS SUSPICIONS NODE_ONLY_AGENT_TOKEN"
            })
    void theCatalogFollowsTheAgent(String names) {
        Set<Simulation.Fault> faults = new TreeSet<>();
        Stream.of(names.split(" ")).map(Simulation.Fault::valueOf).forEach(faults::add);
        for (int round = 0; round < Seed.rounds(20, 1_000); round++) {
            try (Simulation simulation = new Simulation(Seed.VALUE + round, faults)) {
                simulation.run();
            }
        }
    }
}
