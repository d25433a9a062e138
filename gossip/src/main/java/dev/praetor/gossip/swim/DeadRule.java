package dev.praetor.gossip.swim;

import dev.praetor.gossip.codec.Dead;
import dev.praetor.gossip.codec.Messages;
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
        apply(dead, null);
    }

    /**
     * Broadcasts that the local node is leaving.
     *
     * @param onSent runs after the last retransmission
     */
    void leave(@Nullable Runnable onSent) {
        NodeRecord self = context.self();
        apply(new Dead(self.incarnation(), self.name, self.name), onSent);
    }

    private void apply(Dead dead, @Nullable Runnable onSent) {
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
        context.broadcasts.add(node.name, Messages.encode(dead), onSent);
        context.observer.count(MemberlistObserver.Counter.DEAD_MESSAGES, 1);
        node.incarnation(dead.incarnation());
        boolean voluntary = dead.node().equals(dead.from());
        node.state(voluntary ? Node.State.LEFT : Node.State.DEAD, context.thread.nanoTime());
        context.delegate.left(node.view());
        alive.applyDeferredMove(node);
    }
}
