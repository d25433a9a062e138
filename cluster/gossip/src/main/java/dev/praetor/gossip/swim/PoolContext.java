package dev.praetor.gossip.swim;

import dev.praetor.base.Bytes;
import java.util.random.RandomGenerator;

/**
 * The state shared by the memberlist components of one pool. The tables, counters and flags are confined to the pool's
 * thread.
 */
final class PoolContext {

    /**
     * The supported protocol versions: memberlist 1 to 5, currently 2, and serf 2 to 5, currently 4 (wire-gossip.md
     * section 3).
     */
    static final Bytes VERSIONS = Bytes.wrap(new byte[] {1, 5, 2, 2, 5, 4});

    /** The maximum size of node metadata, in bytes. */
    static final int MAX_META = 512;

    final MemberlistSettings settings;
    final Delegate delegate;
    final PoolThread thread;
    final RandomGenerator random;
    final MemberlistObserver observer;
    final PoolLog log;
    final NodeTable nodes;
    final TransmitQueue broadcasts;
    final Awareness awareness;
    private long incarnation;
    private long sequence;
    private boolean leaving;
    private volatile boolean closed;

    PoolContext(
            MemberlistSettings settings,
            Delegate delegate,
            PoolThread thread,
            RandomGenerator random,
            MemberlistObserver observer) {
        this.settings = settings;
        this.delegate = delegate;
        this.thread = thread;
        this.random = random;
        this.observer = observer;
        this.log = new PoolLog(settings.logger());
        this.nodes = new NodeTable(random);
        this.broadcasts = new TransmitQueue(nodes::size, settings.tuning().retransmitMultiplier());
        this.awareness = new Awareness(observer);
    }

    boolean isSelf(String name) {
        return settings.name().equals(name);
    }

    /** Returns the local node's record, which exists from startup. */
    NodeRecord self() {
        NodeRecord self = nodes.get(settings.name());
        if (self == null) {
            throw new IllegalStateException(settings.name() + " is not in its own pool");
        }
        return self;
    }

    /** Advances the local incarnation past both its current value and {@code beyond}. Wraps around at 32 bits. */
    long nextIncarnation(long beyond) {
        incarnation = Math.max(incarnation, beyond) + 1 & 0xffff_ffffL;
        return incarnation;
    }

    /** Returns the next 32-bit ping sequence number. */
    long nextSequence() {
        sequence = sequence + 1 & 0xffff_ffffL;
        return sequence;
    }

    /** Returns whether the local node has announced that it is leaving. */
    boolean isLeaving() {
        return leaving;
    }

    void leave() {
        leaving = true;
    }

    void rejoin() {
        leaving = false;
    }

    /** Thread-safe. */
    boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
    }
}
