package dev.praetor.gossip.swim;

import dev.praetor.gossip.codec.Dead;
import dev.praetor.gossip.codec.Messages;
import dev.praetor.gossip.codec.Suspect;
import java.time.Duration;

/**
 * Handles suspect messages (wire-gossip.md 4.7 and 4.11). An alive node becomes suspect, and is declared dead unless it
 * refutes in time. Confined to the pool's thread.
 */
final class SuspectRule {

    private static final int MAX_TIMEOUT_MULTIPLIER = 6;

    private final PoolContext context;
    private final Refutation refutation;
    private final DeadRule deadRule;

    SuspectRule(PoolContext context, Refutation refutation, DeadRule deadRule) {
        this.context = context;
        this.refutation = refutation;
        this.deadRule = deadRule;
    }

    void apply(Suspect suspect) {
        NodeRecord node = context.nodes.get(suspect.node());
        if (node == null || suspect.incarnation() < node.incarnation()) {
            return;
        }
        Suspicion running = node.suspicion();
        if (running != null) {
            if (running.confirm(suspect.from())) {
                context.broadcasts.add(node.name, Messages.encode(suspect), null);
            }
            return;
        }
        if (node.state() != Node.State.ALIVE) {
            return;
        }
        if (context.isSelf(node.name)) {
            refutation.refute(suspect.incarnation());
            context.log.warn("Refuting a suspect message (from: " + suspect.from() + ")");
            return;
        }
        context.broadcasts.add(node.name, Messages.encode(suspect), null);
        context.observer.count(MemberlistObserver.Counter.SUSPECT_MESSAGES, 1);
        node.incarnation(suspect.incarnation());
        node.state(Node.State.SUSPECT, context.thread.nanoTime());
        Suspicion.Limits limits = limits();
        node.suspicion(new Suspicion(
                context.thread, suspect.from(), limits, confirmations -> expired(node, limits, confirmations)));
    }

    private Suspicion.Limits limits() {
        GossipTuning tuning = context.settings.tuning();
        int nodes = context.nodes.size();
        int expected = tuning.suspicionMultiplier() - 2;
        if (nodes - 2 < expected) {
            expected = 0;
        }
        Duration minTimeout =
                Formulas.suspicionTimeout(tuning.suspicionMultiplier(), nodes, tuning.suspicionTimeUnit());
        return new Suspicion.Limits(Math.max(0, expected), minTimeout, minTimeout.multipliedBy(MAX_TIMEOUT_MULTIPLIER));
    }

    private void expired(NodeRecord node, Suspicion.Limits limits, int confirmations) {
        if (context.isClosed() || node.state() != Node.State.SUSPECT) {
            return;
        }
        context.log.info("Marking " + node.name + " as failed, suspect timeout reached (" + confirmations
                + " peer confirmations)");
        if (limits.expectedConfirmations() > 0 && confirmations < limits.expectedConfirmations()) {
            context.observer.count(MemberlistObserver.Counter.DEGRADED_TIMEOUTS, 1);
        }
        Dead dead = new Dead(node.incarnation(), node.name, context.settings.name());
        if (confirmations == 0 && context.awareness.score() > 0) {
            // This node may be the one that is cut off. When it returns, its verdict would fail a healthy node
            // everywhere.
            deadRule.applyLocally(dead);
        } else {
            deadRule.apply(dead);
        }
    }
}
