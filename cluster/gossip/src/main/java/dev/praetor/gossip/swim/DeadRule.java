package dev.praetor.gossip.swim;

import dev.praetor.gossip.codec.Dead;
import dev.praetor.gossip.codec.Messages;
import dev.praetor.gossip.codec.Suspect;
import org.jspecify.annotations.Nullable;

/**
 * Handles dead messages (wire-gossip.md 4.8). An alive or suspect node becomes dead, or left if it sent the message
 * itself. Confined to the pool's thread.
 */
final class DeadRule {

    private final PoolContext context;
    private final Refutation refutation;
    private final AliveRule alive;

    DeadRule(PoolContext context, Refutation refutation, AliveRule alive) {
        this.context = context;
        this.refutation = refutation;
        this.alive = alive;
    }

    void apply(Dead dead) {
        apply(dead, Messages.encode(dead), null);
    }

    /** Declares a node dead here, but tells the others only that it is suspect, so that it can refute in time. */
    void applyLocally(Dead dead) {
        apply(dead, Messages.encode(new Suspect(dead.incarnation(), dead.node(), dead.from())), null);
    }

    /**
     * Broadcasts that the local node is leaving.
     *
     * @param onSent runs after the last retransmission
     */
    void leave(@Nullable Runnable onSent) {
        NodeRecord self = context.self();
        Dead left = new Dead(self.incarnation(), self.name, self.name);
        apply(left, Messages.encode(left), onSent);
    }

    private void apply(Dead dead, byte[] broadcast, @Nullable Runnable onSent) {
        NodeRecord node = context.nodes.get(dead.node());
        if (node == null || dead.incarnation() < node.incarnation()) {
            return;
        }
        node.suspicion(null);
        if (node.isDeadOrLeft()) {
            return;
        }
        if (context.isSelf(node.name) && !context.isLeaving()) {
            refutation.refute(dead.incarnation());
            context.log.warn("Refuting a dead message (from: " + dead.from() + ")");
            return;
        }
        context.broadcasts.add(node.name, broadcast, onSent);
        context.observer.count(MemberlistObserver.Counter.DEAD_MESSAGES, 1);
        node.incarnation(dead.incarnation());
        boolean voluntary = dead.node().equals(dead.from());
        node.state(voluntary ? Node.State.LEFT : Node.State.DEAD, context.thread.nanoTime());
        context.delegate.left(node.view());
        alive.applyDeferredMove(node);
    }
}
