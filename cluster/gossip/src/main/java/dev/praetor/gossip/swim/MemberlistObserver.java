package dev.praetor.gossip.swim;

import java.util.Map;

/** Receives memberlist metrics (metrics.md, {@code memberlist.*}). Called from any thread; must not block or throw. */
public interface MemberlistObserver {

    /** Discards all metrics. */
    MemberlistObserver NONE = new MemberlistObserver() {};

    /** Adds a number of events or bytes to a counter. */
    default void count(Counter counter, long amount) {}

    /** Records a duration or size. */
    default void sample(Distribution distribution, double value) {}

    /** Reports the local health score, where 0 is healthy. */
    default void healthScore(int score) {}

    /** Reports the size in bytes of a push/pull state that was sent or received. */
    default void stateSize(boolean remote, long bytes) {}

    /** Reports the number of nodes in each state. */
    default void instances(Map<Node.State, Integer> counts) {}

    enum Counter {
        ALIVE_MESSAGES("msg.alive"),
        DEAD_MESSAGES("msg.dead"),
        SUSPECT_MESSAGES("msg.suspect"),
        DEGRADED_PROBES("degraded.probe"),
        DEGRADED_TIMEOUTS("degraded.timeout"),
        PACKET_BYTES_SENT("udp.sent"),
        PACKET_BYTES_RECEIVED("udp.received"),
        STREAMS_ACCEPTED("tcp.accept"),
        STREAMS_OPENED("tcp.connect"),
        STREAM_BYTES_SENT("tcp.sent");

        private final String metric;

        Counter(String metric) {
            this.metric = metric;
        }

        /** Returns the metric name without the {@code memberlist.} prefix. */
        public String metric() {
            return metric;
        }
    }

    enum Distribution {
        GOSSIP("gossip"),
        PROBE("probeNode"),
        PUSH_PULL("pushPullNode"),
        QUEUED_BROADCASTS("queue.broadcasts");

        private final String metric;

        Distribution(String metric) {
            this.metric = metric;
        }

        /** Returns the metric name without the {@code memberlist.} prefix. Durations are in milliseconds. */
        public String metric() {
            return metric;
        }
    }
}
