package dev.praetor.consensus.jraft.rpc;

import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.NamedMetrics;
import dev.praetor.base.metrics.Sample;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;

/**
 * Wraps a transport to record metrics (metrics.md, {@code raft.replication.*} and {@code raft.rpc.*}). The leader
 * records each follower's append and heartbeat latency and last contact; followers record request processing time.
 * Thread-safe.
 */
public final class MeasuredTransport implements RaftTransport {

    private final RaftTransport transport;
    private final NamedMetrics named;
    private final Map<String, Peer> peers = new ConcurrentHashMap<>();
    private final Map<RaftMessage, Sample> processingTimes = new EnumMap<>(RaftMessage.class);
    private final Sample contact;

    /** Each metric is emitted twice: with the peer as a label, and with the peer in the name. */
    private record Peer(
            DoubleConsumer requests, DoubleConsumer heartbeats, DoubleConsumer entries, FollowerWait waited) {}

    public MeasuredTransport(RaftTransport transport, Metrics metrics) {
        this.transport = transport;
        named = metrics.named();
        contact = metrics.sample("raft.leader.lastContact");
        processingTimes.put(RaftMessage.APPEND, metrics.sample("raft.rpc.appendEntries"));
        processingTimes.put(RaftMessage.HEARTBEAT, metrics.sample("raft.rpc.processHeartbeat"));
        processingTimes.put(RaftMessage.VOTE, metrics.sample("raft.rpc.requestVote"));
        processingTimes.put(RaftMessage.INSTALL_SNAPSHOT, metrics.sample("raft.rpc.installSnapshot"));
    }

    private Peer peer(String id) {
        return peers.computeIfAbsent(
                id,
                _ -> new Peer(
                        labelledAndNamed(named::add, "raft.replication.appendEntries.rpc", id),
                        labelledAndNamed(named::add, "raft.replication.heartbeat", id),
                        labelledAndNamed(named::increment, "raft.replication.appendEntries.logs", id),
                        new FollowerWait()));
    }

    /** Records a value in a metric that expires, so that replaced servers leave no series behind. */
    private interface Recorder {
        void add(double value, String name, Label... labels);
    }

    private static DoubleConsumer labelledAndNamed(Recorder recorder, String name, String id) {
        Label label = new Label("peer_id", id);
        String nameWithId = name + "." + id;
        return value -> {
            recorder.add(value, name, label);
            recorder.add(value, nameWithId);
        };
    }

    @Override
    public Registration serve(String memberId, ClusterIdentity identity, Handler handler) {
        return transport.serve(memberId, identity, new Handler() {
            @Override
            public void handle(String from, RaftMessage kind, byte[] request, Consumer<byte[]> callback) {
                Sample sample = processingTimes.get(kind);
                long begin = System.nanoTime();
                handler.handle(from, kind, request, response -> {
                    if (sample != null) {
                        sample.addSince(begin);
                    }
                    callback.accept(response);
                });
            }

            @Override
            public void closed(String from) {
                handler.closed(from);
            }
        });
    }

    @Override
    public void appending(String to, int entries) {
        peer(to).entries().accept(entries);
    }

    @Override
    public void send(
            String from, String to, RaftMessage kind, byte[] request, Duration timeout, ResponseCallback response) {
        boolean timed = kind == RaftMessage.APPEND || kind == RaftMessage.HEARTBEAT;
        transport.send(
                from, to, kind, request, timeout, timed ? new Timed(response, peer(to), kind, timeout) : response);
    }

    /** Times successful requests only, because the duration of a failure is not meaningful. */
    private final class Timed implements ResponseCallback {

        private final ResponseCallback callback;
        private final Peer peer;
        private final boolean heartbeat;
        private final Duration timeout;
        private final long begin = System.nanoTime();

        Timed(ResponseCallback response, Peer peer, RaftMessage kind, Duration timeout) {
            this.callback = response;
            this.peer = peer;
            this.heartbeat = kind == RaftMessage.HEARTBEAT;
            this.timeout = timeout;
        }

        @Override
        public void received(byte[] response) {
            (heartbeat ? peer.heartbeats() : peer.requests()).accept((System.nanoTime() - begin) / 1e6);
            if (heartbeat) {
                contact.add(peer.waited().responded(begin, System.nanoTime(), timeout) / 1e6);
            }
            callback.received(response);
        }

        @Override
        public void failed(String reason, boolean timedOut) {
            if (heartbeat) {
                contact.add(peer.waited().failed(begin, System.nanoTime(), timeout) / 1e6);
            }
            callback.failed(reason, timedOut);
        }
    }

    @Override
    public boolean connected(String from, String to) {
        return transport.connected(from, to);
    }

    @Override
    public void probe(String to, Consumer<Boolean> gone) {
        transport.probe(to, gone);
    }

    @Override
    public void disconnectAll() {
        transport.disconnectAll();
    }

    @Override
    public void disconnect(String from, String to) {
        transport.disconnect(from, to);
    }
}
