package dev.praetor.gossip.swim;

import dev.praetor.base.Bytes;
import dev.praetor.gossip.codec.Alive;
import dev.praetor.gossip.codec.Dead;
import dev.praetor.gossip.codec.NodeBlocks;
import dev.praetor.gossip.codec.NodeState;
import dev.praetor.gossip.codec.PushPull;
import dev.praetor.gossip.codec.Suspect;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds the local push/pull state and merges remote state (wire-gossip.md 4.12 and 4.13). Confined to the pool's
 * thread.
 */
final class StateMerge {

    private static final int VERSION_BYTES = 6;
    private static final List<Node.State> STATES = List.of(Node.State.values());

    /**
     * The pool size above which a new node does not gossip the member list that it receives on joining. Its peer's pool
     * already has that list, and gossiping it would fill the node's packets for minutes, ahead of actual news. Smaller
     * pools benefit from the redundancy, because their broadcasts are retransmitted less often.
     */
    static final int MAX_REBROADCAST_NODES = 128;

    /** The handlers for individual messages. */
    record Rules(AliveRule alive, SuspectRule suspect, DeadRule dead) {}

    private final PoolContext context;
    private final Rules rules;
    private final VersionRule versions;
    private NodeBlocks lastSent = NodeBlocks.EMPTY;

    StateMerge(PoolContext context, Rules rules) {
        this.context = context;
        this.rules = rules;
        this.versions = new VersionRule(context.nodes);
    }

    /** Returns the local node's full state. */
    PushPull local(boolean join) {
        NodeState[] states = new NodeState[context.nodes.size()];
        int[] totals = new int[STATES.size()];
        int position = 0;
        for (NodeRecord node : context.nodes.inInsertionOrder()) {
            states[position++] = node.toNodeState();
            totals[node.state().number()]++;
        }
        Map<Node.State, Integer> counts = new EnumMap<>(Node.State.class);
        for (Node.State state : STATES) {
            if (totals[state.number()] > 0) {
                counts.put(state, totals[state.number()]);
            }
        }
        context.observer.instances(counts);
        lastSent = lastSent.update(states);
        return new PushPull(join, lastSent, Bytes.wrap(context.delegate.localState(join)));
    }

    /**
     * Merges another node's state. Returns the reason it was rejected, or {@code null} on success.
     *
     * @param dialed the other node's address if this node is joining it, otherwise {@code null}
     */
    @Nullable
    String merge(PushPull remote, @Nullable InetSocketAddress dialed) {
        String rejection = versions.rejection(remote.nodes());
        if (rejection == null && remote.join()) {
            rejection = mergeRejection(remote.nodes());
        }
        if (rejection != null) {
            return rejection;
        }
        boolean rebroadcast = context.nodes.size() > 1 || remote.nodes().size() <= MAX_REBROADCAST_NODES;
        for (NodeState node : remote.nodes()) {
            merge(node, dialed, rebroadcast);
        }
        if (!remote.userState().isEmpty()) {
            context.delegate.remoteState(remote.userState().array().clone(), remote.join());
        }
        return null;
    }

    private @Nullable String mergeRejection(List<NodeState> remote) {
        List<Node> nodes = new ArrayList<>(remote.size());
        for (NodeState state : remote) {
            InetAddress host = Addresses.address(state.addr());
            if (host == null) {
                int size = state.addr() == null ? 0 : state.addr().length();
                return "IP byte length is invalid: " + size + " bytes is not either 4 or 16";
            }
            Bytes meta = state.meta();
            nodes.add(new Node(
                    state.name(),
                    new InetSocketAddress(host, state.port()),
                    meta == null ? new byte[0] : meta.array(),
                    state(state),
                    NodeRecord.versions(versionsOrZeros(state.vsn()))));
        }
        return context.delegate.rejectMerge(nodes);
    }

    private static Node.State state(NodeState node) {
        return switch (node.state()) {
            case 0 -> Node.State.ALIVE;
            case 1 -> Node.State.SUSPECT;
            case 3 -> Node.State.LEFT;
            default -> Node.State.DEAD;
        };
    }

    private static Bytes versionsOrZeros(@Nullable Bytes versions) {
        return versions == null || versions.length() < VERSION_BYTES ? Bytes.wrap(new byte[VERSION_BYTES]) : versions;
    }

    private void merge(NodeState node, @Nullable InetSocketAddress dialed, boolean rebroadcast) {
        switch (node.state()) {
            case 0 -> {
                Alive alive =
                        new Alive(node.incarnation(), node.name(), node.addr(), node.port(), node.meta(), node.vsn());
                if (dialed == null) {
                    rules.alive().apply(alive);
                } else {
                    rules.alive().applyFromJoin(alive, dialed, rebroadcast);
                }
            }
            case 3 -> rules.dead().apply(new Dead(node.incarnation(), node.name(), node.name()));
            // Only suspect a node that the peer considers dead, so that it has a chance to refute.
            case 1, 2 -> rules.suspect().apply(new Suspect(node.incarnation(), node.name(), context.settings.name()));
            default -> {
                // Ignore states from future protocol versions.
            }
        }
    }
}
