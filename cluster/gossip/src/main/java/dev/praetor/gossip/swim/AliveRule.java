package dev.praetor.gossip.swim;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.codec.Alive;
import dev.praetor.gossip.codec.Messages;
import dev.praetor.gossip.codec.NodeState;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles alive messages (wire-gossip.md 4.1 to 4.6). A dead or left node becomes alive only with a higher incarnation
 * and an address it is allowed to claim. An agent that changed its address does not have to wait for the reclaim time:
 * it gets its name back as soon as its old record is dead. Confined to the pool's thread.
 */
final class AliveRule {

    /** How long a node must be dead before another address can reclaim its name. */
    static final Duration DEAD_NODE_RECLAIM = Duration.ofSeconds(30);

    private static final int VERSION_BYTES = 6;

    private final PoolContext context;
    private final Refutation refutation;

    AliveRule(PoolContext context, Refutation refutation) {
        this.context = context;
        this.refutation = refutation;
    }

    /** Handles a message from another node. */
    void apply(Alive alive) {
        if (!isDuplicate(alive)) {
            apply(alive, false, null, null);
        }
    }

    /** Returns whether a message repeats what is known about another node, as most gossip does. */
    private boolean isDuplicate(Alive alive) {
        NodeRecord known = context.nodes.get(alive.node());
        if (known == null || alive.incarnation() > known.incarnation() || context.isSelf(alive.node())) {
            return false;
        }
        NodeState state = known.toNodeState();
        return alive.port() == state.port()
                && Objects.equals(alive.addr(), state.addr())
                && Objects.equals(alive.meta(), state.meta())
                && Objects.equals(alive.vsn(), state.vsn());
    }

    /**
     * Handles a node state in a join response. If the dialed node has the name of a dead node, it reclaims the name
     * immediately, because this agent was told to join that address and the node is describing itself.
     *
     * @param rebroadcast whether to gossip the state of another node if it is news
     */
    void applyFromJoin(Alive alive, InetSocketAddress dialed, boolean rebroadcast) {
        apply(alive, false, dialed, null);
        if (!rebroadcast && !context.isSelf(alive.node())) {
            context.broadcasts.remove(alive.node());
        }
    }

    /**
     * Applies and broadcasts the local node's own alive message.
     *
     * @param onSent runs after the last retransmission
     */
    void announce(Alive alive, @Nullable Runnable onSent) {
        apply(alive, true, null, onSent);
    }

    private void apply(Alive alive, boolean local, @Nullable InetSocketAddress dialed, @Nullable Runnable onSent) {
        if (context.isLeaving() && context.isSelf(alive.node())) {
            return;
        }
        Bytes versions = checkedVersions(alive);
        if (versions == null) {
            return;
        }
        InetAddress host = Addresses.address(alive.addr());
        if (host == null) {
            int size = alive.addr() == null ? 0 : alive.addr().length();
            ignore(alive, "IP byte length is invalid: " + size + " bytes is not either 4 or 16");
            return;
        }
        int port = alive.port() == 0 ? context.settings.advertised().getPort() : alive.port();
        Bytes meta = alive.meta() == null ? Bytes.EMPTY : alive.meta();
        Node offered = new Node(
                alive.node(),
                new InetSocketAddress(host, port),
                meta.array(),
                Node.State.ALIVE,
                NodeRecord.versions(versions));
        String rejection = context.delegate.rejectAlive(offered);
        if (rejection != null) {
            ignore(alive, rejection);
            return;
        }
        merge(alive, offered, meta, versions, local, offered.address().equals(dialed), onSent);
    }

    private void ignore(Alive alive, String reason) {
        context.log.warn("ignoring alive message for '" + alive.node() + "': " + reason);
    }

    private @Nullable Bytes checkedVersions(Alive alive) {
        Bytes versions = alive.vsn();
        int size = versions == null ? 0 : versions.length();
        if (versions != null && size >= 3) {
            int min = versions.at(0) & 0xff;
            int max = versions.at(1) & 0xff;
            if (min == 0 || max == 0 || min > max) {
                context.log.warn("Ignoring an alive message for '" + alive.node() + "' (" + formatAddress(alive)
                        + ") because protocol version(s) are wrong: " + min + " <= " + (versions.at(2) & 0xff)
                        + " <= " + max + " should be >0");
                return null;
            }
        }
        if (versions == null || size < VERSION_BYTES) {
            context.log.warn("ignoring alive message for '" + alive.node() + "' (" + formatAddress(alive)
                    + ") because Vsn is not present");
            return null;
        }
        return versions;
    }

    private static String formatAddress(Alive alive) {
        InetAddress host = Addresses.address(alive.addr());
        return (host == null ? "?" : GoAddress.text(host)) + ":" + alive.port();
    }

    private void merge(
            Alive alive,
            Node offered,
            Bytes meta,
            Bytes versions,
            boolean local,
            boolean dialed,
            @Nullable Runnable onSent) {
        boolean self = context.isSelf(alive.node());
        NodeRecord known = context.nodes.get(alive.node());
        boolean moved = false;
        if (known == null) {
            if (!allowed(
                    offered,
                    () -> "Rejected node " + offered.name() + " ("
                            + GoAddress.text(offered.address().getAddress()) + ")")) {
                return;
            }
            known = new NodeRecord(alive.node(), offered.address(), versions, context.thread.nanoTime());
            context.nodes.add(known);
        } else if (!known.address().equals(offered.address())) {
            InetAddress previous = known.address().getAddress();
            if (!allowed(
                    offered,
                    () -> "Rejected IP update from "
                            + GoAddress.text(previous) + " to "
                            + GoAddress.text(offered.address().getAddress()) + " for node " + offered.name())) {
                return;
            }
            boolean sameAgent = context.delegate.isSameAgent(known.view(), offered);
            if (self && sameAgent) {
                announceMove(alive, known);
                return;
            }
            boolean newer = sameAgent && alive.incarnation() > known.incarnation();
            if (!isReclaimable(known) && !((newer || dialed) && known.state() == Node.State.DEAD)) {
                if (newer) {
                    known.deferredMove(alive, context.thread.nanoTime());
                }
                context.log.error("Conflicting address for " + known.name + ". Mine: "
                        + GoAddress.text(known.address()) + " Theirs: " + GoAddress.text(offered.address())
                        + " Old state: " + known.state().number());
                context.delegate.conflict(known.view(), offered);
                return;
            }
            context.log.info("Updating address for left or failed node " + known.name + " from "
                    + GoAddress.text(known.address()) + " to " + GoAddress.text(offered.address()));
            moved = true;
        }
        if (self ? alive.incarnation() < known.incarnation() : alive.incarnation() <= known.incarnation() && !moved) {
            return;
        }
        if (self && !local) {
            refuteIfDifferent(alive, known, meta, versions);
            return;
        }
        known.suspicion(null);
        accept(alive, known, offered, meta, versions, onSent);
    }

    private boolean allowed(Node offered, Supplier<String> rejection) {
        boolean isAllowed =
                context.settings.security().allowed().allows(offered.address().getAddress());
        if (!isAllowed) {
            context.log.warn(
                    rejection.get() + ": " + GoAddress.text(offered.address().getAddress()) + " is not allowed");
        }
        return isAllowed;
    }

    /** Refutes an alive message that has this agent's address from before a restart. */
    private void announceMove(Alive old, NodeRecord self) {
        if (old.incarnation() < self.incarnation()) {
            return;
        }
        context.log.info("Peers have this node's old address " + formatAddress(old) + ", announcing the new one");
        refutation.refute(old.incarnation());
    }

    /**
     * Called when a node is dead or has left. Applies any recent alive message from the same agent at a new address,
     * which was rejected while the node could still have been alive at the old one.
     */
    void applyDeferredMove(NodeRecord gone) {
        Alive deferred = gone.takeDeferredMove(DEAD_NODE_RECLAIM, context.thread.nanoTime());
        if (deferred != null) {
            apply(deferred);
        }
    }

    /** Returns whether any node may claim the name from another address. */
    private boolean isReclaimable(NodeRecord known) {
        return known.state() == Node.State.LEFT
                || known.state() == Node.State.DEAD
                        && context.thread.nanoTime() - known.changedNanos() > DEAD_NODE_RECLAIM.toNanos();
    }

    /**
     * Handles an alive message about the local node. Refutes it unless it matches the current state, because it then
     * predates a restart or describes another node with the same name.
     */
    private void refuteIfDifferent(Alive alive, NodeRecord self, Bytes meta, Bytes versions) {
        if (alive.incarnation() == self.incarnation() && meta.equals(self.meta()) && versions.equals(self.versions())) {
            return;
        }
        String details = "meta:(" + formatBytes(meta) + " VS " + formatBytes(self.meta()) + "), vsn:("
                + formatBytes(versions) + " VS " + formatBytes(self.versions()) + ")";
        refutation.refute(alive.incarnation());
        context.log.warn(
                "Refuting an alive message for '" + alive.node() + "' (" + formatAddress(alive) + ") " + details);
    }

    /** Formats bytes as Go does. */
    private static String formatBytes(Bytes bytes) {
        StringBuilder text = new StringBuilder("[");
        for (int index = 0; index < bytes.length(); index++) {
            text.append(index == 0 ? "" : " ").append(bytes.at(index) & 0xff);
        }
        return text.append(']').toString();
    }

    private void accept(
            Alive alive, NodeRecord known, Node offered, Bytes meta, Bytes versions, @Nullable Runnable onSent) {
        Node.State before = known.state();
        boolean metaChanged = !meta.equals(known.meta());
        context.broadcasts.add(known.name, Messages.encode(alive), onSent);
        known.update(offered.address(), meta, versions, alive.incarnation());
        if (before != Node.State.ALIVE) {
            known.state(Node.State.ALIVE, context.thread.nanoTime());
        }
        context.observer.count(MemberlistObserver.Counter.ALIVE_MESSAGES, 1);
        if (before == Node.State.SUSPECT) {
            context.delegate.refuted(known.name);
        }
        if (before == Node.State.DEAD || before == Node.State.LEFT) {
            context.delegate.joined(known.view());
        } else if (metaChanged) {
            context.delegate.updated(known.view());
        }
    }
}
