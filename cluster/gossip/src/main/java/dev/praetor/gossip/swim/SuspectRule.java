package dev.praetor.gossip.swim;

import dev.praetor.gossip.codec.Dead;
import dev.praetor.gossip.codec.Messages;
import dev.praetor.gossip.codec.Suspect;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Handles suspect messages (wire-gossip.md 4.7 and 4.11). An alive node becomes suspect, and is declared dead unless it
 * refutes in time. Confined to the pool's thread.
 *
 * <p>A node that is cut off suspects healthy nodes, which never hear of it. If its timers expired as usual after it
 * returned, its dead messages would fail those nodes everywhere and end their sessions. A health score above 0 is the
 * sign that this node may be the one that is cut off, so:
 *
 * <ul>
 *   <li>If the score was above 0 at any time while a timer ran, it fails the suspect only here. The others are told to
 *       suspect it. Confirmations do not change that, because they may come from nodes that are cut off too.
 *   <li>A suspicion that this node raises with such a score is <em>unheard</em>, and may outlast the isolation. Its first
 *       confirmation leaves the suspect at least half of the minimum timeout. If it expires unheard, but with a score of
 *       0, it starts again.
 * </ul>
 *
 * <p>This hardly delays the detection of a real failure, because every node that hears an accusation runs its own timer.
 */
final class SuspectRule {

    private static final int MAX_TIMEOUT_MULTIPLIER = 6;
    private static final int SCORE_AFTER_ONE_FAILURE = 1;

    private final PoolContext context;
    private final Refutation refutation;
    private final DeadRule deadRule;
    private final BiConsumer<String, InetSocketAddress> sendAlive;

    SuspectRule(
            PoolContext context,
            Refutation refutation,
            DeadRule deadRule,
            BiConsumer<String, InetSocketAddress> sendAlive) {
        this.context = context;
        this.refutation = refutation;
        this.deadRule = deadRule;
        this.sendAlive = sendAlive;
    }

    /** Handles the accusation of this node's probe or another's, and tells the delegate if the accuser is credible. */
    void accuse(Suspect suspect) {
        apply(suspect);
        NodeRecord node = context.nodes.get(suspect.node());
        if (node != null
                && node.state() == Node.State.SUSPECT
                && node.incarnation() == suspect.incarnation()
                && isCredible(suspect.from())) {
            context.delegate.suspected(node.name);
        }
    }

    /** A node that is cut off, or has just returned, accuses healthy nodes. */
    private boolean isCredible(String accuser) {
        if (context.isSelf(accuser)) {
            return context.awareness.score() <= SCORE_AFTER_ONE_FAILURE;
        }
        NodeRecord peer = context.nodes.get(accuser);
        return peer != null
                && peer.state() == Node.State.ALIVE
                && context.thread.nanoTime() - peer.changedNanos()
                        > limits().min().toNanos();
    }

    void apply(Suspect suspect) {
        NodeRecord node = context.nodes.get(suspect.node());
        if (node == null) {
            return;
        }
        if (suspect.incarnation() < node.incarnation()) {
            if (context.isSelf(node.name)) {
                repeatRefutation(suspect.from());
            }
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
        context.observer.count(MemberlistObserver.Counter.SUSPECT_MESSAGES, 1);
        node.incarnation(suspect.incarnation());
        node.state(Node.State.SUSPECT, context.thread.nanoTime());
        startSuspicion(node, suspect);
    }

    /** Gossip can miss the accuser, which would then fail this node although it acknowledges every probe. */
    private void repeatRefutation(String accuser) {
        NodeRecord peer = context.nodes.get(accuser);
        if (peer != null && !context.isSelf(accuser) && !context.isLeaving()) {
            sendAlive.accept(accuser, peer.address());
        }
    }

    private void startSuspicion(NodeRecord node, Suspect suspect) {
        context.broadcasts.add(node.name, Messages.encode(suspect), null);
        Suspicion.Limits limits = limits();
        // A pool that is too small for confirmations could never show that the accusation was heard.
        boolean unheard = context.isSelf(suspect.from()) && mayBeCutOff() && limits.expectedConfirmations() > 0;
        BooleanSupplier healthy = context.awareness.staysHealthy();
        node.suspicion(new Suspicion(
                context.thread,
                suspect.from(),
                unheard,
                limits,
                confirmations -> expired(node, limits, confirmations, healthy.getAsBoolean())));
    }

    private boolean mayBeCutOff() {
        return context.awareness.score() > 0;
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

    private void expired(NodeRecord node, Suspicion.Limits limits, int confirmations, boolean stayedHealthy) {
        Suspicion suspicion = node.suspicion();
        if (context.isClosed() || suspicion == null) {
            return;
        }
        if (suspicion.isUnheard() && !mayBeCutOff()) {
            startSuspicion(node, new Suspect(node.incarnation(), node.name, context.settings.name()));
            return;
        }
        context.log.info("Marking " + node.name + " as failed, suspect timeout reached (" + confirmations
                + " peer confirmations)");
        if (limits.expectedConfirmations() > 0 && confirmations < limits.expectedConfirmations()) {
            context.observer.count(MemberlistObserver.Counter.DEGRADED_TIMEOUTS, 1);
        }
        Dead dead = new Dead(node.incarnation(), node.name, context.settings.name());
        if (stayedHealthy) {
            deadRule.apply(dead);
        } else {
            deadRule.applyLocally(dead);
        }
    }
}
