package dev.praetor.gossip.swim;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.codec.NodeState;
import dev.praetor.gossip.transport.SimulatedHost;
import dev.praetor.gossip.transport.SimulatedNetwork;
import dev.praetor.gossip.transport.SimulatedNetwork.Conditions;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Simulates the restart of a tenth of a large pool in virtual time. Every member runs {@link Memberlist} with the
 * default LAN timings, without serf, compression or encryption. The same seed gives the same run. Confined to the test's
 * thread.
 *
 * <p>The pool starts converged. The network then loses 5% of the packets and delays traffic by 1 to 50 ms. Within one
 * minute a tenth of the members crash. Each returns after 5 to 30 seconds without any state, and joins a random member
 * that did not crash.
 */
final class LargePool {
    private static final Conditions CONDITIONS = new Conditions(0.05, 0, Duration.ofMillis(1), Duration.ofMillis(50));
    private static final int CRASH_WINDOW_MILLIS = 60_000;
    private static final int MIN_DOWNTIME_MILLIS = 5_000;
    private static final int MAX_DOWNTIME_MILLIS = 30_000;
    private static final int TIMEOUT_SECONDS = 1800;
    private static final int SAMPLED_OBSERVERS = 100;
    private static final int PORT = 8301;
    private static final String PREFIX = "node-";

    /** As long as the tags of a client agent. */
    private static final Bytes META = Bytes.wrap(new byte[150]);

    /**
     * The outcome of a run. Times are in seconds after the last restart.
     *
     * @param mostlyConverged when 99% of the views of restarted members were correct, in a sample of the observers
     * @param converged when every member saw every other as alive, at its current incarnation
     * @param falseFailures the members that never stopped but were declared dead by anyone
     * @param detected the restarted members that anyone declared dead while they were down
     * @param lateFailures the restarted members that anyone declared dead after they had returned
     */
    record Result(int mostlyConverged, int converged, int falseFailures, int detected, int lateFailures) {}

    private final SimulatedNetwork network;
    private final SplittableRandom random;
    private final int size;

    /** The members below this index restart. */
    private final int restarts;

    /** The members as they start. All member lists share these instances, or they would not fit in memory. */
    private final List<NodeState> initial;

    private final Memberlist[] members;
    private final BitSet stopped = new BitSet();
    private final BitSet deadWhileDown = new BitSet();
    private final BitSet deadWhileRunning = new BitSet();

    /** The observer that last had a wrong view, which is the most likely to have one still. */
    private int straggler;

    private final class FailureRecorder extends RecordingDelegate {
        FailureRecorder() {
            meta = META.array();
        }

        @Override
        public void joined(Node node) {}

        @Override
        public void probed(Node node, Duration roundTrip, byte[] acknowledgement) {}

        @Override
        public void left(Node node) {
            int subject = Integer.parseInt(node.name().substring(PREFIX.length()));
            (stopped.get(subject) ? deadWhileDown : deadWhileRunning).set(subject);
        }
    }

    LargePool(int size, long seed) {
        if (size < 10 || size > 65_536) {
            throw new IllegalArgumentException("the pool size must be from 10 to 65,536: " + size);
        }
        this.size = size;
        restarts = size / 10;
        network = new SimulatedNetwork(seed);
        random = new SplittableRandom(seed).split();
        initial = IntStream.range(0, size).mapToObj(LargePool::initialState).toList();
        members = new Memberlist[size];
    }

    private static NodeState initialState(int member) {
        Bytes ip = Bytes.wrap(new byte[] {10, 1, (byte) (member >> 8), (byte) member});
        String name = PREFIX + "%05d".formatted(member);
        return new NodeState(name, ip, PORT, META, 1, Node.State.ALIVE.number(), PoolContext.VERSIONS);
    }

    private InetSocketAddress address(int member) {
        return new InetSocketAddress(Addresses.address(initial.get(member).addr()), PORT);
    }

    /** Starts all members with complete member lists, and runs until their periodic push/pulls begin. */
    void populate() {
        for (int member = 0; member < size; member++) {
            members[member] = create(member);
            NodeTable nodes = members[member].context().nodes;
            for (int other = 0; other < size; other++) {
                if (other != member) {
                    nodes.add(new NodeRecord(initial.get(other), 0));
                }
            }
            members[member].start();
        }
        network.advance(Formulas.pushPullInterval(
                members[0].context().settings.timings().pushPullInterval(), size));
    }

    private Memberlist create(int member) {
        SimulatedHost host = network.host(address(member));
        MemberlistSettings settings = MemberlistSettings.lan(initial.get(member).name(), host.address(), "test.pool")
                .withCompression(false);
        return new Memberlist(
                settings, new FailureRecorder(), null, host, host, random.split(), MemberlistObserver.NONE);
    }

    /**
     * Restarts a tenth of the members and runs until the pool has converged.
     *
     * @param progress receives the simulated time since the first crash, every second
     */
    Result restartATenth(Consumer<Duration> progress) {
        network.conditions(CONDITIONS);
        long lastRestart = 0;
        for (int member = 0; member < restarts; member++) {
            lastRestart = Math.max(lastRestart, scheduleRestart(member));
        }
        int mostlyConverged = -1;
        Duration elapsed = Duration.ofMillis(lastRestart % 1000);
        network.advance(elapsed);
        for (int seconds = (int) -(lastRestart / 1000); seconds < TIMEOUT_SECONDS; seconds++) {
            if (seconds >= 0 && mostlyConverged < 0 && isMostlyConverged()) {
                mostlyConverged = seconds;
            }
            if (mostlyConverged >= 0 && isConverged(restarts) && isConverged(size)) {
                int late = deadWhileRunning.get(0, restarts).cardinality();
                int falseFailures = deadWhileRunning.cardinality() - late;
                return new Result(mostlyConverged, seconds, falseFailures, deadWhileDown.cardinality(), late);
            }
            network.advance(Duration.ofSeconds(1));
            elapsed = elapsed.plusSeconds(1);
            progress.accept(elapsed);
        }
        throw new AssertionError("member " + straggler + " still has a wrong view after " + TIMEOUT_SECONDS + " s");
    }

    /** Returns the milliseconds until the member is back. */
    private long scheduleRestart(int member) {
        long crash = random.nextInt(CRASH_WINDOW_MILLIS);
        long restart = crash + random.nextInt(MIN_DOWNTIME_MILLIS, MAX_DOWNTIME_MILLIS);
        network.later(Duration.ofMillis(crash), () -> {
            stopped.set(member);
            members[member].close();
        });
        network.later(Duration.ofMillis(restart), () -> {
            stopped.clear(member);
            members[member] = create(member);
            members[member].start();
            members[member].join(List.of(GoAddress.text(address(random.nextInt(restarts, size)))), result -> {});
        });
        return restart;
    }

    private boolean isMostlyConverged() {
        long[] incarnations = incarnations(restarts);
        long wrong = 0;
        for (int sample = 0; sample < SAMPLED_OBSERVERS; sample++) {
            wrong += wrongViews(sample * size / SAMPLED_OBSERVERS, incarnations);
        }
        return wrong * 100 <= (long) restarts * SAMPLED_OBSERVERS;
    }

    /** Returns whether every member has the correct view of the first {@code subjects} members. */
    private boolean isConverged(int subjects) {
        long[] incarnations = incarnations(subjects);
        for (int checked = 0; checked < size; checked++) {
            if (wrongViews(straggler, incarnations) > 0) {
                return false;
            }
            straggler = (straggler + 1) % size;
        }
        return true;
    }

    private long[] incarnations(int subjects) {
        return IntStream.range(0, subjects)
                .mapToLong(subject -> members[subject].context().self().incarnation())
                .toArray();
    }

    private int wrongViews(int observer, long[] incarnations) {
        NodeTable nodes = members[observer].context().nodes;
        int wrong = 0;
        for (int subject = 0; subject < incarnations.length; subject++) {
            NodeRecord node = nodes.get(initial.get(subject).name());
            if (node == null || node.state() != Node.State.ALIVE || node.incarnation() != incarnations[subject]) {
                wrong++;
            }
        }
        return wrong;
    }
}
