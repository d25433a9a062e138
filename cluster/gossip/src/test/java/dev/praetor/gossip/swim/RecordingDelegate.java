package dev.praetor.gossip.swim;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A delegate that records its callbacks. */
class RecordingDelegate implements Delegate {

    /** The node events in order, such as {@code joined a}. */
    final List<String> events = new ArrayList<>();

    /** The credible accusations and their refutations, such as {@code suspected a}. */
    final List<String> suspicions = new ArrayList<>();

    final List<String> messages = new ArrayList<>();
    final List<Duration> roundTrips = new ArrayList<>();
    byte[] meta = {};
    Function<Node, @Nullable String> rejection = node -> null;
    final List<byte[]> queued = new ArrayList<>();

    @Override
    public void suspected(String name) {
        suspicions.add("suspected " + name);
    }

    @Override
    public void refuted(String name) {
        suspicions.add("refuted " + name);
    }

    @Override
    public byte[] meta(int limit) {
        return meta;
    }

    @Override
    public void message(byte[] message, InetSocketAddress from) {
        messages.add(new String(message, StandardCharsets.UTF_8));
    }

    @Override
    public List<byte[]> broadcasts(int overhead, int limit) {
        List<byte[]> taken = new ArrayList<>();
        int left = limit;
        while (!queued.isEmpty() && queued.getFirst().length + overhead <= left) {
            left -= queued.getFirst().length + overhead;
            taken.add(queued.removeFirst());
        }
        return taken;
    }

    @Override
    public byte[] localState(boolean join) {
        return new byte[0];
    }

    @Override
    public void remoteState(byte[] state, boolean join) {}

    @Override
    public void joined(Node node) {
        events.add("joined " + node.name());
    }

    @Override
    public void left(Node node) {
        events.add("left " + node.name() + " " + node.state());
    }

    @Override
    public void updated(Node node) {
        events.add("updated " + node.name());
    }

    @Override
    public void conflict(Node known, Node other) {
        events.add("conflict " + known.name());
    }

    @Override
    public @Nullable String rejectMerge(List<Node> nodes) {
        for (Node node : nodes) {
            String reason = rejection.apply(node);
            if (reason != null) {
                return reason;
            }
        }
        return null;
    }

    @Override
    public @Nullable String rejectAlive(Node node) {
        return rejection.apply(node);
    }

    @Override
    public byte[] ackPayload() {
        return new byte[0];
    }

    @Override
    public void probed(Node node, Duration roundTrip, byte[] acknowledgement) {
        roundTrips.add(roundTrip);
    }
}
