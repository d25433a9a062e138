package dev.praetor.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.codec.Keyring;
import dev.praetor.gossip.codec.NodeState;
import dev.praetor.gossip.transport.SimulatedHost;
import dev.praetor.gossip.transport.SimulatedNetwork;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a pool with failing nodes in virtual time. After each step it checks the invariants of the node that ran.
 * The same seed gives the same run. Confined to the test's thread.
 */
final class Simulation {

    /** How long after a fault a node may still be declared dead. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(60);

    final SimulatedNetwork network;
    final SplittableRandom random;
    final List<SimulatedNode> nodes = new ArrayList<>();
    private final IdentityHashMap<SimulatedHost, SimulatedNode> byHost = new IdentityHashMap<>();
    private final @Nullable Keyring keyring;
    private final boolean compression;
    private int addresses;
    private long steps;
    private long checks;
    private long trace = 17;
    private int falsePositives;
    private int excusedFalsePositives;
    private int truePositives;

    /** An observer's last known state of a node. */
    private record Observation(
            NodeRecord record,
            NodeState wire,
            boolean hasTimer,
            long incarnation,
            Node.State state,
            InetSocketAddress address) {

        static Observation of(NodeRecord record) {
            return new Observation(
                    record,
                    record.toNodeState(),
                    record.suspicion() != null,
                    record.incarnation(),
                    record.state(),
                    record.address());
        }

        /** Returns whether the state is unchanged. Must be fast, because it runs for every node after every step. */
        @SuppressWarnings("ReferenceEquality") // an equal state only costs one more check
        boolean matches(NodeRecord now) {
            return now == record && now.toNodeState() == wire && (now.suspicion() != null) == hasTimer;
        }

        @Override
        public String toString() {
            return state + " " + incarnation + " " + address;
        }
    }

    /** A named node that persists across restarts. */
    final class SimulatedNode extends RecordingDelegate {
        final String name;
        SimulatedHost host;
        Memberlist memberlist;
        boolean running;
        boolean leaving;
        long impairedNanos = Long.MIN_VALUE / 2;
        private final Map<String, Observation> known = new HashMap<>();
        private final List<SimulatedNode> declaredDead = new ArrayList<>();
        private final Map<String, Boolean> present = new HashMap<>();

        SimulatedNode(String name) {
            this.name = name;
            meta = name.getBytes(StandardCharsets.UTF_8);
        }

        void start(InetSocketAddress address) {
            host = network.host(address);
            byHost.put(host, this);
            known.clear();
            present.clear();
            running = true;
            leaving = false;
            MemberlistSettings settings =
                    MemberlistSettings.lan(name, address, "test.simulation").withCompression(compression);
            memberlist = new Memberlist(settings, this, keyring, host, host, random.split(), MemberlistObserver.NONE);
            memberlist.start();
        }

        void stop() {
            if (running) {
                markImpaired();
                running = false;
                memberlist.close();
                byHost.remove(host);
            }
        }

        void markImpaired() {
            impairedNanos = network.nanoTime();
        }

        boolean isImpaired() {
            return !running
                    || leaving
                    || host.isPaused()
                    || network.nanoTime() - impairedNanos < GRACE_PERIOD.toNanos();
        }

        void join(SimulatedNode other) {
            memberlist.join(List.of(GoAddress.text(other.host.address())), result -> {});
        }

        @Override
        public void joined(Node node) {
            assertThat(present.put(node.name(), true))
                    .as("%s hears twice that %s joined", name, node.name())
                    .isNotEqualTo(true);
            addToTrace("joined", node);
        }

        @Override
        public void left(Node node) {
            assertThat(present.put(node.name(), false))
                    .as("%s hears that %s left, who was not there", name, node.name())
                    .isEqualTo(true);
            addToTrace("left", node);
            SimulatedNode subject = nodeNamed(node.name());
            if (node.state() != Node.State.DEAD) {
                return;
            }
            declaredDead.add(subject);
            if (!subject.running) {
                truePositives++;
            } else if (subject.isImpaired() || isImpaired()) {
                excusedFalsePositives++;
            } else {
                falsePositives++;
            }
        }

        @Override
        public void updated(Node node) {
            assertThat(present.get(node.name()))
                    .as("%s hears an update of %s, who was not there", name, node.name())
                    .isEqualTo(true);
            addToTrace("updated", node);
        }

        private void addToTrace(String event, Node node) {
            trace = trace * 31 + (event + name + node.name() + node.state() + network.nanoTime()).hashCode();
        }

        /** Checks the invariants of this node's table. */
        private void check() {
            PoolContext context = memberlist.context();
            int alive = 0;
            boolean resized = known.size() != context.nodes.size();
            for (NodeRecord record : context.nodes.all()) {
                if (resized && !record.equals(context.nodes.get(record.name))) {
                    throw new AssertionError(name + " cannot find " + record.name + " by its name");
                }
                check(context, record);
                alive += record.isDeadOrLeft() ? 0 : 1;
            }
            if (known.size() > context.nodes.size()) {
                known.keySet().removeIf(each -> context.nodes.get(each) == null);
            }
            NodeRecord self = context.nodes.get(name);
            Node.State expected = context.isLeaving() ? Node.State.LEFT : Node.State.ALIVE;
            boolean valid = alive == memberlist.aliveNodes()
                    && context.awareness.score() >= 0
                    && context.awareness.score() <= 7
                    && self != null
                    && self.state() == expected;
            if (!valid) {
                throw new AssertionError(name + " of itself: " + (self == null ? "nothing" : Observation.of(self))
                        + ", should be " + expected + ", " + alive + " alive, health " + context.awareness.score());
            }
        }

        private void check(PoolContext context, NodeRecord record) {
            Observation before = known.get(record.name);
            if (before != null && before.matches(record)) {
                return;
            }
            Observation now = Observation.of(record);
            known.put(record.name, now);
            checks++;
            assertThat(record.suspicion() != null)
                    .as("%s has a timer for %s exactly while it suspects it", name, record.name)
                    .isEqualTo(record.state() == Node.State.SUSPECT);
            assertThat(context.nodes.get(record.name)).isSameAs(record);
            if (before == null || before.record() != record) {
                return;
            }
            boolean gone = before.state() == Node.State.DEAD || before.state() == Node.State.LEFT;
            if (!now.address().equals(before.address())) {
                assertThat(gone)
                        .as("%s gave %s another address though it was %s", name, record.name, before)
                        .isTrue();
                return;
            }
            assertThat(now.incarnation())
                    .as("%s of %s: from %s to %s", name, record.name, before, now)
                    .isGreaterThanOrEqualTo(before.incarnation());
            if (now.state() == Node.State.ALIVE && before.state() != Node.State.ALIVE) {
                assertThat(now.incarnation())
                        .as("%s of %s: from %s to %s", name, record.name, before, now)
                        .isGreaterThan(before.incarnation());
            }
            // One step may handle several messages, so a node can become alive and fail again between two checks.
            if (gone && now.state() != before.state()) {
                assertThat(now.incarnation())
                        .as("%s of %s: from %s to %s", name, record.name, before, now)
                        .isGreaterThan(before.incarnation());
            }
        }
    }

    Simulation(long seed, @Nullable Keyring keyring, boolean compression) {
        network = new SimulatedNetwork(seed);
        random = new SplittableRandom(seed * 7919);
        this.keyring = keyring;
        this.compression = compression;
    }

    SimulatedNode nodeNamed(String name) {
        return nodes.get(Integer.parseInt(name.substring(1)));
    }

    InetSocketAddress nextAddress() {
        int number = ++addresses;
        try {
            return new InetSocketAddress(
                    InetAddress.getByAddress(new byte[] {10, 1, (byte) (number >> 8), (byte) number}), 8301);
        } catch (UnknownHostException cause) {
            throw new IllegalStateException(cause);
        }
    }

    /** Starts nodes a few at a time, each joining a random earlier node. */
    void grow(int count) {
        for (int index = 0; index < count; index++) {
            SimulatedNode node = new SimulatedNode("n" + nodes.size());
            nodes.add(node);
            node.start(nextAddress());
            node.markImpaired();
            if (nodes.size() > 1) {
                node.join(nodes.get(random.nextInt(nodes.size() - 1)));
            }
            if (index % 8 == 7) {
                run(Duration.ofMillis(500));
            }
        }
    }

    List<SimulatedNode> running() {
        return nodes.stream().filter(node -> node.running && !node.leaving).toList();
    }

    SimulatedNode anyRunning() {
        List<SimulatedNode> running = running();
        return running.get(random.nextInt(running.size()));
    }

    /** Advances time, checking the invariants after each step. */
    void run(Duration time) {
        long end = network.nanoTime() + time.toNanos();
        while (network.nextDue() <= end) {
            network.step();
            steps++;
            SimulatedNode active = byHost.get(network.lastActive());
            if (active != null && active.running) {
                active.check();
            }
        }
        network.advance(Duration.ofNanos(end - network.nanoTime()));
    }

    /** Removes all faults and rejoins the nodes, as serf's reconnect would. */
    void heal() {
        network.heal();
        network.conditions(SimulatedNetwork.Conditions.GOOD);
        for (SimulatedNode node : nodes) {
            if (node.running && node.host.isPaused()) {
                node.markImpaired();
                node.host.resume();
            }
        }
        SimulatedNode hub = running().getFirst();
        for (SimulatedNode node : running()) {
            node.markImpaired();
            if (!node.equals(hub)) {
                node.join(hub);
            }
        }
    }

    /**
     * Runs until all running nodes agree and returns the time taken. Fails if that exceeds {@code timeout}. Gossip
     * misses a few nodes, which catch up with a later push/pull.
     */
    Duration converge(Duration timeout) {
        long start = network.nanoTime();
        while (!isConverged()) {
            Duration took = Duration.ofNanos(network.nanoTime() - start);
            assertThat(took).as(() -> "converged: " + difference()).isLessThan(timeout);
            run(Duration.ofMillis(200));
        }
        return Duration.ofNanos(network.nanoTime() - start);
    }

    private boolean isConverged() {
        return difference().isEmpty();
    }

    /** Describes the first difference between a node's table and the true state. */
    private String difference() {
        List<SimulatedNode> running = running();
        for (SimulatedNode observer : running) {
            if (observer.memberlist.aliveNodes() != running.size()) {
                return observer.name + " sees " + observer.memberlist.aliveNodes() + " of " + running.size();
            }
            for (SimulatedNode subject : running) {
                NodeRecord seen = observer.memberlist.context().nodes.get(subject.name);
                NodeRecord actual = subject.memberlist.context().self();
                if (seen == null
                        || seen.state() != Node.State.ALIVE
                        || seen.incarnation() != actual.incarnation()
                        || !seen.meta().equals(actual.meta())
                        || !seen.address().equals(actual.address())) {
                    return observer.name + " sees " + (seen == null ? "no" : seen.state() + " " + seen.incarnation())
                            + " " + subject.name + ", which has " + actual.incarnation();
                }
            }
        }
        return "";
    }

    /** Returns how often one of these nodes has declared another of them dead. */
    long deathsAmong(List<SimulatedNode> group) {
        return group.stream()
                .flatMap(node -> node.declaredDead.stream())
                .filter(group::contains)
                .count();
    }

    int falsePositives() {
        return falsePositives;
    }

    int truePositives() {
        return truePositives;
    }

    /** Returns a hash of the order and timing of all events. */
    long trace() {
        return trace * 31 + network.packets();
    }

    String report() {
        return nodes.size() + " nodes, " + Duration.ofNanos(network.nanoTime()).toSeconds() + " s, " + steps
                + " steps, " + checks + " changes checked, " + network.packets() + " packets; declared dead: "
                + truePositives + " correctly, " + excusedFalsePositives + " while impaired, " + falsePositives
                + " wrongly";
    }
}
