package dev.praetor.gossip.swim;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A delegate with no metadata or broadcasts that counts acknowledged probes. */
public final class SilentDelegate implements Delegate {

    private final AtomicInteger probes = new AtomicInteger();

    /** Returns the number of directly acknowledged probes. */
    public int probes() {
        return probes.get();
    }

    @Override
    public byte[] meta(int limit) {
        return new byte[0];
    }

    @Override
    public void message(byte[] message, InetSocketAddress from) {}

    @Override
    public List<byte[]> broadcasts(int overhead, int limit) {
        return List.of();
    }

    @Override
    public byte[] localState(boolean join) {
        return new byte[0];
    }

    @Override
    public void remoteState(byte[] state, boolean join) {}

    @Override
    public void joined(Node node) {}

    @Override
    public void left(Node node) {}

    @Override
    public void updated(Node node) {}

    @Override
    public void conflict(Node known, Node other) {}

    @Override
    public @Nullable String rejectMerge(List<Node> nodes) {
        return null;
    }

    @Override
    public @Nullable String rejectAlive(Node node) {
        return null;
    }

    @Override
    public byte[] ackPayload() {
        return new byte[0];
    }

    @Override
    public void probed(Node node, Duration roundTrip, byte[] acknowledgement) {
        probes.incrementAndGet();
    }
}
