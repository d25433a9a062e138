package dev.praetor.gossip.swim;

import dev.praetor.base.Bytes;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.codec.Ack;
import dev.praetor.gossip.codec.IndirectPing;
import dev.praetor.gossip.codec.Ping;
import dev.praetor.gossip.codec.Suspect;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * One probe of one node: a direct ping, then indirect pings and a TCP ping, until one is acknowledged or the probe
 * interval ends. The interval grows with the local health score (wire-gossip.md 6.3 to 6.5). Confined to the pool's
 * thread.
 */
final class Probe implements AckHandlers.Waiter {

    private static final int INDIRECT_CHECKS = 3;
    private static final int STREAM_PROTOCOL = 3;
    private static final int NACK_PROTOCOL = 4;

    /** The dependencies of a probe. */
    record Dependencies(PacketSender sender, AckHandlers ackHandlers, StreamPing streams) {}

    private final PoolContext context;
    private final Dependencies dependencies;
    private final NodeRecord node;
    private final Consumer<Boolean> done;
    private final long sequence;
    private final Duration interval;
    private final List<Timers.Timeout> timeouts = new ArrayList<>();
    private long sentNanos;
    private boolean finished;
    private boolean tcpPingSucceeded;
    private boolean indirect;
    private int expectedNacks;
    private int nacks;

    /**
     * @param done called once, with true if the probe failed
     */
    Probe(PoolContext context, Dependencies dependencies, NodeRecord node, Consumer<Boolean> done) {
        this.context = context;
        this.dependencies = dependencies;
        this.node = node;
        this.done = done;
        this.sequence = context.nextSequence();
        this.interval = context.awareness.scale(context.settings.tuning().probeInterval());
    }

    void start() {
        if (interval.compareTo(context.settings.tuning().probeInterval()) > 0) {
            context.observer.count(MemberlistObserver.Counter.DEGRADED_PROBES, 1);
        }
        sentNanos = context.thread.nanoTime();
        dependencies.ackHandlers().add(sequence, this);
        timeouts.add(context.thread.schedule(context.settings.tuning().probeTimeout(), this::probeIndirectly));
        timeouts.add(context.thread.schedule(interval, this::onDeadline));
        Ping ping = ping();
        if (node.state() == Node.State.ALIVE) {
            dependencies.sender().send(node.name, node.address(), ping);
            return;
        }
        dependencies
                .sender()
                .send(node, List.of(ping, new Suspect(node.incarnation(), node.name, context.settings.name())));
    }

    private Ping ping() {
        InetSocketAddress advertised = context.settings.advertised();
        return new Ping(
                sequence, node.name, Addresses.bytes(advertised), advertised.getPort(), context.settings.name());
    }

    @Override
    public void acknowledged(Ack ack, long arrivedNanos) {
        Duration roundTrip = Duration.ofNanos(arrivedNanos - sentNanos);
        boolean inTime = roundTrip.compareTo(context.settings.tuning().probeTimeout()) <= 0;
        finish(-1, false);
        if (inTime && !indirect) {
            Bytes payload = ack.payload();
            context.delegate.probed(node.view(), roundTrip, payload == null ? new byte[0] : payload.array());
        }
    }

    @Override
    public void nacked() {
        nacks++;
    }

    /** Falls back to indirect pings and a TCP ping after the direct ping times out. */
    private void probeIndirectly() {
        if (finished || context.isClosed()) {
            return;
        }
        indirect = true;
        context.log.debug("Failed UDP ping: " + node.name + " (timeout reached)");
        InetSocketAddress advertised = context.settings.advertised();
        for (NodeRecord helper : context.nodes.pickRandom(INDIRECT_CHECKS, this::isRelayCandidate)) {
            boolean nack = helper.protocolMax() >= NACK_PROTOCOL;
            if (nack) {
                expectedNacks++;
            }
            dependencies
                    .sender()
                    .send(
                            helper.name,
                            helper.address(),
                            new IndirectPing(
                                    sequence,
                                    Addresses.bytes(node.address()),
                                    node.address().getPort(),
                                    node.name,
                                    nack,
                                    Addresses.bytes(advertised),
                                    advertised.getPort(),
                                    context.settings.name()));
        }
        Duration remaining = interval.minusNanos(context.thread.nanoTime() - sentNanos);
        if (node.protocolMax() >= STREAM_PROTOCOL && remaining.isPositive()) {
            dependencies.streams().ping(node, ping(), interval, remaining, succeeded -> tcpPingSucceeded |= succeeded);
        }
    }

    private boolean isRelayCandidate(NodeRecord other) {
        return other.state() == Node.State.ALIVE && !other.name.equals(node.name) && !context.isSelf(other.name);
    }

    private void onDeadline() {
        if (finished || context.isClosed()) {
            return;
        }
        if (!indirect) {
            // Reached only if the probe timeout is as long as the interval. The indirect pings are too late, but they
            // set the expected nack count.
            probeIndirectly();
        }
        if (tcpPingSucceeded) {
            context.log.warn("Was able to connect to " + node.name
                    + " over TCP but UDP probes failed, network may be misconfigured");
            finish(-1, false);
            return;
        }
        finish(expectedNacks > 0 ? Math.max(0, expectedNacks - nacks) : 1, true);
    }

    private void finish(int scoreDelta, boolean failed) {
        if (finished) {
            return;
        }
        finished = true;
        dependencies.ackHandlers().remove(sequence);
        timeouts.forEach(Timers.Timeout::cancel);
        context.awareness.applyDelta(scoreDelta);
        done.accept(failed);
    }
}
