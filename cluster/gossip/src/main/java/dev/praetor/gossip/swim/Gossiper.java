package dev.praetor.gossip.swim;

/**
 * Sends pending broadcasts to a few random nodes at each interval. Recently dead nodes are included, so that a node
 * wrongly declared dead can refute it (wire-gossip.md 6.7). Confined to the pool's thread.
 */
final class Gossiper {

    private final PoolContext context;
    private final PacketSender sender;

    Gossiper(PoolContext context, PacketSender sender) {
        this.context = context;
        this.sender = sender;
    }

    void tick() {
        long started = context.thread.nanoTime();
        for (NodeRecord node :
                context.nodes.pickRandom(context.settings.tuning().gossipNodes(), this::isTarget)) {
            if (!sender.sendBroadcasts(node)) {
                break;
            }
        }
        context.observer.sample(MemberlistObserver.Distribution.GOSSIP, (context.thread.nanoTime() - started) / 1e6);
    }

    private boolean isTarget(NodeRecord node) {
        if (context.isSelf(node.name)) {
            return false;
        }
        return switch (node.state()) {
            case ALIVE, SUSPECT -> true;
            case DEAD ->
                context.thread.nanoTime() - node.changedNanos()
                        <= context.settings.timings().gossipToTheDead().toNanos();
            case LEFT -> false;
        };
    }
}
