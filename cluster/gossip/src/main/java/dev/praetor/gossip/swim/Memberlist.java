package dev.praetor.gossip.swim;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.codec.Alive;
import dev.praetor.gossip.codec.CodecException;
import dev.praetor.gossip.codec.Keyring;
import dev.praetor.gossip.codec.PacketReader;
import dev.praetor.gossip.codec.PacketWriter;
import dev.praetor.gossip.codec.StreamReader;
import dev.praetor.gossip.codec.StreamWriter;
import dev.praetor.gossip.codec.UserMessage;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The SWIM protocol for one node: tracks membership, detects failures and disseminates messages. May be created on any
 * thread. After {@link #start}, all methods except {@link #close} must be called on the pool's thread. Calls that the
 * delegate makes from a callback take effect after the callback returns.
 *
 * <p>The thread, sockets, clock and randomness are all injected, so a run on a {@code SimulatedNetwork} is reproducible
 * from its seed.
 */
public final class Memberlist implements ManagedMembership {

    /** How long to wait for a broadcast about the local node to finish. */
    private static final Duration BROADCAST_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration QUEUE_CHECK = Duration.ofSeconds(30);

    private final PoolContext context;
    private final Transport transport;
    private final PacketSender sender;
    private final AliveRule alive;
    private final DeadRule dead;
    private final StateExchange exchanges;
    private final Transport.Receiver receiver;
    private final List<Ticker> tickers = new ArrayList<>();

    /**
     * Creates a memberlist. It sends nothing and makes no callbacks before {@link #start}.
     *
     * @param delegate called only on the pool's thread
     * @param keyring {@code null} if encryption is disabled
     * @param thread the pool's thread, which the caller closes
     * @param transport closed when this object is closed
     * @param random confined to the pool's thread from now on
     */
    public Memberlist(
            MemberlistSettings settings,
            Delegate delegate,
            @Nullable Keyring keyring,
            PoolThread thread,
            Transport transport,
            RandomGenerator random,
            MemberlistObserver observer) {
        this.context = new PoolContext(settings, delegate, thread, random, observer);
        this.transport = transport;
        boolean verifyIncoming = settings.security().verifyIncoming();
        Keyring outboundKeyring = settings.security().verifyOutgoing() ? keyring : null;
        AckHandlers ackHandlers = new AckHandlers();
        Refutation refutation = new Refutation(context);
        alive = new AliveRule(context, refutation);
        dead = new DeadRule(context, refutation, alive);
        sender = new PacketSender(context, transport, new PacketWriter(outboundKeyring, settings.compression()));
        BiConsumer<String, InetSocketAddress> sendAlive =
                (member, peer) -> sender.send(member, peer, refutation.current());
        SuspectRule suspect = new SuspectRule(context, refutation, dead, sendAlive);
        Streams streams = new Streams(
                context,
                transport,
                new StreamWriter(outboundKeyring, settings.compression()),
                new StreamReader(keyring, verifyIncoming));
        exchanges = new StateExchange(
                context, streams, new StateMerge(context, new StateMerge.Rules(alive, suspect, dead)), sendAlive);
        PingRule ping = new PingRule(context, sender, ackHandlers, exchanges);
        receiver = new TransportReceiver(
                new PacketReceiver(
                        context,
                        new PacketReader(keyring, verifyIncoming),
                        new PacketReceiver.Rules(ping, ackHandlers, alive, suspect, dead)),
                new StreamReceiver(context, streams, exchanges));
        Probe.Dependencies tools = new Probe.Dependencies(sender, ackHandlers, new StreamPing(context, streams));
        Prober prober = new Prober(context, tools, suspect);
        Gossiper gossiper = new Gossiper(context, sender);
        GossipTuning tuning = settings.tuning();
        tickers.add(Ticker.forPeers(context, tuning::probeInterval, prober::tick));
        tickers.add(Ticker.forPeers(context, tuning::gossipInterval, gossiper::tick));
        tickers.add(new Ticker(context, exchanges::interval, exchanges::tick));
        tickers.add(new Ticker(context, () -> QUEUE_CHECK, this::checkQueue));
    }

    /** Dispatches packets and streams from the transport. */
    private record TransportReceiver(PacketReceiver packets, StreamReceiver streams) implements Transport.Receiver {

        @Override
        public void packet(InetSocketAddress from, byte[] packet, long arrivedNanos) {
            packets.receive(from, packet, arrivedNanos);
        }

        @Override
        public void stream(Transport.IncomingStream stream, byte[] message) {
            streams.receive(stream, message);
        }

        @Override
        public void malformed(Transport.IncomingStream stream, CodecException cause) {
            streams.reject(stream, cause);
        }
    }

    /** Announces the local node, calling {@link Delegate#joined} synchronously, then starts listening and probing. */
    @Override
    public void start() {
        announce(null);
        transport.start(receiver);
        tickers.forEach(Ticker::start);
    }

    private void announce(@Nullable Runnable onSent) {
        byte[] meta = context.delegate.meta(PoolContext.MAX_META);
        if (meta.length > PoolContext.MAX_META) {
            throw new IllegalStateException(
                    "the delegate's meta of " + meta.length + " bytes is longer than " + PoolContext.MAX_META);
        }
        InetSocketAddress advertised = context.settings.advertised();
        alive.announce(
                new Alive(
                        context.nextIncarnation(0),
                        context.settings.name(),
                        Addresses.bytes(advertised),
                        advertised.getPort(),
                        Bytes.wrap(meta.clone()),
                        PoolContext.VERSIONS),
                onSent);
    }

    private void checkQueue() {
        context.observer.sample(MemberlistObserver.Distribution.QUEUED_BROADCASTS, context.broadcasts.size());
    }

    @Override
    public Node self() {
        return context.self().view();
    }

    @Override
    public List<Node> nodes() {
        return context.nodes.all().stream().map(NodeRecord::view).toList();
    }

    @Override
    public @Nullable Node node(String name) {
        NodeRecord found = context.nodes.get(name);
        return found == null ? null : found.view();
    }

    @Override
    public int aliveNodes() {
        return context.nodes.alive();
    }

    @Override
    public void join(List<String> addresses, Consumer<JoinResult> done) {
        Joiner joiner = new Joiner(context, transport, exchanges, addresses, done);
        runLater(joiner::start);
    }

    @Override
    public Reply<Void> leave() {
        return broadcastAndWait("timeout waiting for leave broadcast", finished -> {
            if (context.isLeaving()) {
                finished.run();
                return;
            }
            context.leave();
            dead.leave(finished);
        });
    }

    @Override
    public void rejoin() {
        runLater(() -> {
            context.rejoin();
            announce(null);
        });
    }

    @Override
    public Reply<Void> updateMeta() {
        return broadcastAndWait("timeout waiting for update broadcast", this::announce);
    }

    /** Broadcasts a message about the local node. Completes immediately if there are no other live nodes. */
    private Reply<Void> broadcastAndWait(String timeoutMessage, Consumer<Runnable> broadcast) {
        PendingReply<Void> reply = new PendingReply<>();
        runLater(() -> {
            Timers.Timeout timeout = context.thread.schedule(
                    BROADCAST_TIMEOUT, () -> reply.fail(new IllegalStateException(timeoutMessage)));
            Runnable finished = () -> {
                timeout.cancel();
                runLater(() -> reply.complete(Outcome.done()));
            };
            broadcast.accept(finished);
            if (!hasOtherLiveNode()) {
                finished.run();
            }
        });
        return reply;
    }

    private boolean hasOtherLiveNode() {
        for (NodeRecord node : context.nodes.all()) {
            if (!node.isDeadOrLeft() && !context.isSelf(node.name)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void send(String member, InetSocketAddress address, byte[] message) {
        runLater(() -> sender.send(member, address, new UserMessage(Bytes.wrap(message))));
    }

    @Override
    public int healthScore() {
        return context.awareness.score();
    }

    /** Returns the shared state, so that tests can check invariants. */
    PoolContext context() {
        return context;
    }

    private void runLater(Runnable task) {
        context.thread.execute(() -> {
            if (!context.isClosed()) {
                task.run();
            }
        });
    }

    /** Stops without notifying other nodes. Blocks until the port is closed. Thread-safe and idempotent. */
    @Override
    public void close() {
        context.close();
        context.thread.execute(() -> tickers.forEach(Ticker::stop));
        transport.close();
    }
}
