package dev.praetor.gossip.swim;

import dev.praetor.gossip.codec.Suspect;
import org.jspecify.annotations.Nullable;

/** Probes the nodes in round-robin order (wire-gossip.md 6.2). Confined to the pool's thread. */
final class Prober {

    private final PoolContext context;
    private final Probe.Dependencies dependencies;
    private final SuspectRule suspicions;
    private int position;
    private @Nullable Probe running;

    Prober(PoolContext context, Probe.Dependencies dependencies, SuspectRule suspicions) {
        this.context = context;
        this.dependencies = dependencies;
        this.suspicions = suspicions;
    }

    /** Starts a probe unless one is running. */
    void tick() {
        if (running != null) {
            return;
        }
        NodeRecord node = next();
        if (node == null) {
            return;
        }
        long started = context.thread.nanoTime();
        Probe probe = new Probe(context, dependencies, node, failed -> {
            running = null;
            context.observer.sample(MemberlistObserver.Distribution.PROBE, (context.thread.nanoTime() - started) / 1e6);
            if (failed) {
                context.log.info("Suspect " + node.name + " has failed, no acks received");
                suspicions.accuse(new Suspect(node.incarnation(), node.name, context.settings.name()));
            }
        });
        running = probe;
        probe.start();
    }

    /** Returns the next node to probe. At the end of each round, reaps the nodes that have been dead long enough. */
    private @Nullable NodeRecord next() {
        for (int checked = 0; checked <= context.nodes.size(); checked++) {
            if (position >= context.nodes.size()) {
                reap();
                position = 0;
                if (context.nodes.size() == 0) {
                    return null;
                }
            }
            NodeRecord node = context.nodes.at(position++);
            if (!context.isSelf(node.name) && !node.isDeadOrLeft()) {
                return node;
            }
        }
        return null;
    }

    private void reap() {
        long now = context.thread.nanoTime();
        long retentionNanos = context.settings.timings().gossipToTheDead().toNanos();
        context.nodes.reapAndShuffle(node ->
                node.isDeadOrLeft() && !context.isSelf(node.name) && now - node.changedNanos() > retentionNanos);
    }
}
