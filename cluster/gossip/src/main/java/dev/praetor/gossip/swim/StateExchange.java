package dev.praetor.gossip.swim;

import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.codec.PushPull;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Performs push/pull state exchanges, as initiator or responder (wire-gossip.md 5.2, 5.7, 5.8 and 6.9). Confined to the
 * pool's thread.
 */
final class StateExchange {

    /** The limit on concurrent inbound push/pulls. */
    private static final int MAX_PENDING = 127;

    private final PoolContext context;
    private final Streams streams;
    private final StateMerge merge;
    private final BiConsumer<String, InetSocketAddress> sendAlive;
    private int pending;
    private boolean catchingUp;

    StateExchange(
            PoolContext context, Streams streams, StateMerge merge, BiConsumer<String, InetSocketAddress> sendAlive) {
        this.context = context;
        this.streams = streams;
        this.merge = merge;
        this.sendAlive = sendAlive;
    }

    /** Returns the time until the next periodic push/pull. */
    Duration interval() {
        return Formulas.pushPullInterval(context.settings.timings().pushPullInterval(), context.nodes.size());
    }

    /** Performs a push/pull with a random alive node. */
    void tick() {
        List<NodeRecord> chosen =
                context.nodes.pickRandom(1, node -> node.state() == Node.State.ALIVE && !context.isSelf(node.name));
        if (chosen.isEmpty()) {
            return;
        }
        NodeRecord node = chosen.getFirst();
        long started = context.thread.nanoTime();
        context.log.debug("Initiating push/pull sync with: " + node.name + " " + GoAddress.text(node.address()));
        exchange(node.name, node.address(), false, failure -> {
            context.observer.sample(
                    MemberlistObserver.Distribution.PUSH_PULL, (context.thread.nanoTime() - started) / 1e6);
            if (failure != null) {
                context.log.error("Push/Pull with " + node.name + " failed: " + failure);
            }
        });
    }

    /**
     * Performs a push/pull with a member that probes this node, if this node knows no other. That happens after a restart
     * from an old or empty data directory. The member's next periodic push/pull would have the same effect, but a server
     * cannot be repaired until it knows the others' addresses.
     */
    void catchUpIfAlone(String member, InetSocketAddress address) {
        if (context.nodes.size() == 1 && !context.isLeaving() && !catchingUp) {
            catchingUp = true;
            exchange(member, address, false, _ -> catchingUp = false);
        }
    }

    /**
     * Performs a push/pull with the node at an address.
     *
     * @param done receives the error, or {@code null} on success
     */
    void exchange(String member, InetSocketAddress address, boolean join, Consumer<@Nullable String> done) {
        PushPull local = merge.local(join);
        // Gossip can cause the refutation before the response arrives.
        long incarnation = context.self().incarnation();
        streams.call(member, address, local, context.settings.timings().streamTimeout(), response -> {
            if (response.message() instanceof PushPull remote) {
                done.accept(mergeResponse(remote, member, address, join, incarnation));
                return;
            }
            done.accept(
                    response.message() == null
                            ? response.reason()
                            : "received invalid msgType (" + response.message().type() + "), expected pushPullMsg (6) "
                                    + PoolLog.from(address));
        });
    }

    /**
     * Merges a peer's response. A restarted node may learn here that the peer considers it dead, and then refutes that
     * with a higher incarnation. The refutation goes straight to the peer instead of waiting for gossip. Nobody probes
     * a dead node, so if it crashed before the refutation arrived, it would never be marked as failed.
     */
    private @Nullable String mergeResponse(
            PushPull remote, String member, InetSocketAddress peer, boolean join, long sentIncarnation) {
        String failure = merge.merge(remote, join ? peer : null);
        if (context.self().incarnation() != sentIncarnation) {
            sendAlive.accept(member, peer);
        }
        return failure;
    }

    /** Responds to an inbound push/pull, then merges the remote state. */
    void respond(Transport.IncomingStream stream, PushPull remote) {
        if (pending >= MAX_PENDING) {
            context.log.error("Too many pending push/pull requests");
            stream.close();
            return;
        }
        pending++;
        PushPull local = merge.local(remote.join());
        stream.respond(() -> streams.write(local), () -> context.thread.execute(() -> pending--));
        String failure = merge.merge(remote, null);
        if (failure != null) {
            context.log.error("Failed push/pull merge: " + failure + " " + PoolLog.from(stream.from()));
        }
    }
}
