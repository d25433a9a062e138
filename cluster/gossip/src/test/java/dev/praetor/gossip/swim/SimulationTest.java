package dev.praetor.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.Seed;
import dev.praetor.gossip.codec.Keyring;
import dev.praetor.gossip.swim.Simulation.SimulatedNode;
import dev.praetor.gossip.transport.SimulatedNetwork.Conditions;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Simulates large pools under packet loss, delay, duplication, partitions, pauses and restarts. Use
 * {@code -Dpraetor.seed} for a different run, {@code -Dpraetor.simulation.rounds} for more runs with consecutive seeds,
 * and {@code -Dpraetor.simulation.nodes} for a larger pool.
 */
@Tag("slow")
final class SimulationTest {

    private static final long SEED = Seed.VALUE;
    private static final int ROUNDS = Integer.getInteger("praetor.simulation.rounds", 1);
    private static final int NODES = Integer.getInteger("praetor.simulation.nodes", 200);

    private static void print(String label, long seed, Simulation simulation) {
        System.out.println(label + ", seed " + seed + ": " + simulation.report());
    }

    @Test
    void healthyNetworkDetectsAllFailuresWithoutFalsePositives() {
        Simulation simulation = new Simulation(SEED, null, false);
        simulation.grow(100);
        Duration joined = simulation.converge(Duration.ofMinutes(4));
        simulation.run(Duration.ofSeconds(70));
        List<SimulatedNode> stopped = List.copyOf(simulation.nodes.subList(90, 100));
        stopped.forEach(SimulatedNode::stop);
        Duration found = simulation.converge(Duration.ofMinutes(4));
        print(
                "quiet: joined in " + joined.toMillis() + " ms, dead found in " + found.toMillis() + " ms",
                SEED,
                simulation);
        assertThat(simulation.falsePositives()).isZero();
        assertThat(simulation.truePositives()).isEqualTo(90 * 10);
    }

    @Test
    void lossDelayAndDuplicationCauseNoFalsePositives() {
        Simulation simulation = new Simulation(SEED, null, false);
        simulation.grow(60);
        simulation.converge(Duration.ofMinutes(4));
        simulation.network.conditions(new Conditions(0.25, 0.1, Duration.ofMillis(1), Duration.ofMillis(120)));
        simulation.run(Duration.ofMinutes(2));
        print("lossy", SEED, simulation);
        assertThat(simulation.falsePositives()).isZero();
        simulation.heal();
        simulation.converge(Duration.ofMinutes(4));
    }

    @ParameterizedTest(name = "{0} nodes, reconnect: {1}")
    @CsvSource({"5, false", "5, true", "12, false", "12, true"})
    void nodeThatReturnsFromIsolationFailsNoHealthyNodeElsewhere(int size, boolean reconnect) {
        assertThat(harmfulIsolations(size, 1, reconnect)).isEmpty();
    }

    /** Two nodes that have given up on the others look healthy to each other, so a few runs in 100 are harmful. */
    @Test
    void minorityThatReturnsFromIsolationRarelyFailsAHealthyNodeElsewhere() {
        assertThat(harmfulIsolations(7, 2, true)).hasSizeLessThan(7);
    }

    /**
     * Cuts off some nodes for each of 2 to 45 seconds, and returns the durations after which the other nodes failed one
     * another.
     *
     * @param reconnect whether a push/pull follows the return, as serf's reconnect makes. It confirms stale suspicions
     */
    private static List<Integer> harmfulIsolations(int size, int cutOff, boolean reconnect) {
        List<Integer> harmful = new ArrayList<>();
        for (int seconds = 2; seconds <= 45; seconds++) {
            Simulation simulation = new Simulation(SEED + seconds, null, false);
            simulation.grow(size);
            simulation.converge(Duration.ofMinutes(4));
            List<SimulatedNode> isolated = simulation.nodes.subList(0, cutOff);
            List<SimulatedNode> healthy = simulation.nodes.subList(cutOff, size);
            for (SimulatedNode inside : isolated) {
                InetAddress address = inside.host.address().getAddress();
                for (SimulatedNode outside : healthy) {
                    simulation.network.cut(address, outside.host.address().getAddress());
                    simulation.network.cut(outside.host.address().getAddress(), address);
                }
            }
            simulation.run(Duration.ofSeconds(seconds));
            simulation.network.heal();
            if (reconnect) {
                healthy.getFirst().join(isolated.getFirst());
            }
            simulation.run(Duration.ofSeconds(30));
            if (simulation.deathsAmong(healthy) > 0) {
                harmful.add(seconds);
            }
        }
        return harmful;
    }

    @Test
    void hundredsOfNodesConverge() {
        Simulation simulation = new Simulation(SEED, null, false);
        simulation.grow(NODES);
        Duration joined = simulation.converge(Duration.ofMinutes(8));
        print("large: joined in " + joined.toMillis() + " ms", SEED, simulation);
        assertThat(simulation.falsePositives()).isZero();
    }

    @Test
    void worksWithEncryptionAndCompression() throws Exception {
        Simulation simulation = new Simulation(SEED, new Keyring(Bytes.of("0123456789abcdef"), List.of()), true);
        simulation.grow(12);
        simulation.converge(Duration.ofMinutes(4));
        simulation.nodes.get(3).stop();
        simulation.converge(Duration.ofMinutes(4));
        print("encrypted", SEED, simulation);
        assertThat(simulation.truePositives()).isEqualTo(11);
    }

    @Test
    void sameSeedGivesTheSameRun() {
        assertThat(chaos(SEED, 20, 6).trace()).isEqualTo(chaos(SEED, 20, 6).trace());
        assertThat(chaos(SEED, 20, 6).trace())
                .isNotEqualTo(chaos(SEED + 1, 20, 6).trace());
    }

    @Test
    void keepsInvariantsAndRecoversFromCombinedFaults() {
        for (long seed = SEED; seed < SEED + 2L * ROUNDS; seed++) {
            Simulation simulation = chaos(seed, 40, 25);
            simulation.heal();
            simulation.run(Duration.ofSeconds(2));
            simulation.heal();
            Duration healed = simulation.converge(Duration.ofMinutes(4));
            print("chaos: healed in " + healed.toMillis() + " ms", seed, simulation);
        }
    }

    private static Simulation chaos(long seed, int size, int faults) {
        Simulation simulation = new Simulation(seed, null, false);
        simulation.grow(size);
        simulation.run(Duration.ofSeconds(5));
        for (int fault = 0; fault < faults; fault++) {
            injectFault(simulation);
            simulation.run(Duration.ofMillis(simulation.random.nextLong(200, 12_000)));
        }
        return simulation;
    }

    private static void injectFault(Simulation simulation) {
        switch (simulation.random.nextInt(10)) {
            case 0 -> crash(simulation);
            case 1, 2 -> restart(simulation);
            case 3 -> pause(simulation);
            case 4 -> resume(simulation);
            case 5 -> partition(simulation, true);
            case 6 -> partition(simulation, false);
            case 7 -> leave(simulation);
            case 8 -> degradeNetwork(simulation);
            default -> update(simulation);
        }
        if (simulation.random.nextInt(4) == 0) {
            simulation.network.heal();
        }
    }

    private static void crash(Simulation simulation) {
        if (simulation.running().size() > 3) {
            simulation.anyRunning().stop();
        }
    }

    /** Restarts a stopped node, sometimes at a new address. */
    private static void restart(Simulation simulation) {
        List<SimulatedNode> stopped = new ArrayList<>(simulation.nodes.stream()
                .filter(node -> !node.running || node.leaving)
                .toList());
        if (stopped.isEmpty()) {
            crash(simulation);
            return;
        }
        SimulatedNode node = stopped.get(simulation.random.nextInt(stopped.size()));
        SimulatedNode contact = simulation.anyRunning();
        node.stop();
        boolean moved = simulation.random.nextInt(3) == 0;
        node.start(moved ? simulation.nextAddress() : node.host.address());
        node.markImpaired();
        node.join(contact);
    }

    private static void pause(Simulation simulation) {
        SimulatedNode node = simulation.anyRunning();
        node.markImpaired();
        node.host.pause();
    }

    private static void resume(Simulation simulation) {
        for (SimulatedNode node : simulation.running()) {
            if (node.host.isPaused()) {
                node.markImpaired();
                node.host.resume();
            }
        }
    }

    /** Partitions some nodes from the others. */
    private static void partition(Simulation simulation, boolean bothWays) {
        List<SimulatedNode> partitioned = simulation.running().stream()
                .filter(node -> simulation.random.nextInt(4) == 0)
                .toList();
        for (SimulatedNode inside : partitioned) {
            inside.markImpaired();
            for (SimulatedNode outside : simulation.running()) {
                if (partitioned.contains(outside)) {
                    continue;
                }
                outside.markImpaired();
                simulation.network.cut(
                        inside.host.address().getAddress(),
                        outside.host.address().getAddress());
                if (bothWays) {
                    simulation.network.cut(
                            outside.host.address().getAddress(),
                            inside.host.address().getAddress());
                }
            }
        }
    }

    private static void leave(Simulation simulation) {
        if (simulation.running().size() > 3) {
            SimulatedNode node = simulation.anyRunning();
            node.memberlist.leave();
            node.leaving = true;
            node.markImpaired();
        }
    }

    private static void degradeNetwork(Simulation simulation) {
        double loss = simulation.random.nextDouble(0.5);
        long max = simulation.random.nextLong(2, 400);
        simulation.running().forEach(SimulatedNode::markImpaired);
        simulation.network.conditions(new Conditions(loss, 0.1, Duration.ofMillis(1), Duration.ofMillis(max)));
    }

    private static void update(Simulation simulation) {
        SimulatedNode node = simulation.anyRunning();
        node.meta = (node.name + simulation.random.nextInt(1000)).getBytes(StandardCharsets.UTF_8);
        node.memberlist.updateMeta();
    }
}
