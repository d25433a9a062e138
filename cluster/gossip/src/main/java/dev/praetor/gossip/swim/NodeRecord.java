package dev.praetor.gossip.swim;

import dev.praetor.base.Bytes;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.codec.Alive;
import dev.praetor.gossip.codec.NodeState;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The mutable state of one node. Every agent has one for each member of the pool, so it stores only the wire form and
 * derives the rest. Confined to the pool's thread.
 */
final class NodeRecord {

    private static final Node.State[] STATES = Node.State.values();

    private record DeferredMove(Alive message, long nanos) {}

    final String name;

    /** Has a valid address, metadata and versions. */
    private NodeState wire;

    private long changedNanos;
    private @Nullable Suspicion suspicion;
    private @Nullable DeferredMove deferredMove;

    /** Creates the record of a new node, which is dead at incarnation 0 until its alive message is applied. */
    NodeRecord(String name, InetSocketAddress address, Bytes versions, long nowNanos) {
        this(
                new NodeState(
                        name,
                        Addresses.bytes(address),
                        address.getPort(),
                        Bytes.EMPTY,
                        0,
                        Node.State.DEAD.number(),
                        reuse(PoolContext.VERSIONS, versions)),
                nowNanos);
    }

    /** Creates a record from the result of {@link #toNodeState}. */
    NodeRecord(NodeState wire, long nowNanos) {
        this.name = wire.name();
        this.wire = wire;
        this.changedNanos = nowNanos;
    }

    InetSocketAddress address() {
        return new InetSocketAddress(Objects.requireNonNull(Addresses.address(wire.addr())), wire.port());
    }

    Bytes meta() {
        return Objects.requireNonNull(wire.meta());
    }

    /** Returns the six protocol version bytes. */
    Bytes versions() {
        return Objects.requireNonNull(wire.vsn());
    }

    /** Returns the highest memberlist protocol version that the node supports. */
    int protocolMax() {
        return versions().at(1) & 0xff;
    }

    long incarnation() {
        return wire.incarnation();
    }

    Node.State state() {
        return STATES[wire.state()];
    }

    boolean isDeadOrLeft() {
        return state() == Node.State.DEAD || state() == Node.State.LEFT;
    }

    /** Returns the time of the last state change, on the pool's clock. */
    long changedNanos() {
        return changedNanos;
    }

    /** Updates the record from an alive message. */
    void update(InetSocketAddress address, Bytes meta, Bytes versions, long incarnation) {
        wire = new NodeState(
                name,
                reuse(wire.addr(), Addresses.bytes(address)),
                address.getPort(),
                reuse(wire.meta(), meta),
                incarnation,
                wire.state(),
                reuse(wire.vsn(), versions));
    }

    /** Prefers the instance that is already on the heap. */
    private static Bytes reuse(@Nullable Bytes existing, Bytes value) {
        return existing != null && existing.equals(value) ? existing : value;
    }

    /** Saves an alive message from the same agent at another address. It cannot be applied while this node is alive. */
    void deferredMove(Alive message, long nowNanos) {
        deferredMove = new DeferredMove(message, nowNanos);
    }

    /**
     * Clears and returns the message saved by {@link #deferredMove(Alive, long)}, or {@code null} if there is none or
     * it is older than {@code maxAge}.
     */
    @Nullable
    Alive takeDeferredMove(Duration maxAge, long nowNanos) {
        DeferredMove move = deferredMove;
        deferredMove = null;
        return move != null && nowNanos - move.nanos() <= maxAge.toNanos() ? move.message() : null;
    }

    void incarnation(long incarnation) {
        if (incarnation != wire.incarnation()) {
            wire = new NodeState(name, wire.addr(), wire.port(), wire.meta(), incarnation, wire.state(), wire.vsn());
        }
    }

    void state(Node.State changed, long nowNanos) {
        wire = new NodeState(name, wire.addr(), wire.port(), wire.meta(), incarnation(), changed.number(), wire.vsn());
        changedNanos = nowNanos;
    }

    @Nullable
    Suspicion suspicion() {
        return suspicion;
    }

    /** Replaces the current suspicion, canceling its timer. {@code null} clears it. */
    void suspicion(@Nullable Suspicion changed) {
        if (suspicion != null) {
            suspicion.cancel();
        }
        suspicion = changed;
    }

    /** Returns an immutable view of the current state. */
    Node view() {
        return new Node(name, address(), meta().array(), state(), versions(versions()));
    }

    /** Returns the state for a push/pull, which is the same instance until the node changes. */
    NodeState toNodeState() {
        return wire;
    }

    /** Decodes protocol versions from at least six bytes. */
    static Member.Versions versions(Bytes bytes) {
        return new Member.Versions(
                bytes.at(0) & 0xff,
                bytes.at(1) & 0xff,
                bytes.at(2) & 0xff,
                bytes.at(3) & 0xff,
                bytes.at(4) & 0xff,
                bytes.at(5) & 0xff);
    }
}
