package dev.praetor.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.metrics.ManualMetrics;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.gossip.swim.MemberlistObserver.Counter;
import dev.praetor.gossip.swim.MemberlistObserver.Distribution;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the names of the memberlist metrics (metrics.md, {@code memberlist.*}). */
final class MemberlistMetricsTest {

    @Test
    void metricNamesMatchConsul() {
        Metrics metrics = ManualMetrics.create();
        MemberlistMetrics observer = new MemberlistMetrics(metrics, "lan");
        for (Counter counter : Counter.values()) {
            observer.count(counter, 2);
        }
        for (Distribution distribution : Distribution.values()) {
            observer.sample(distribution, 0.5);
        }
        observer.healthScore(1);
        observer.stateSize(false, 10);
        observer.stateSize(true, 20);
        observer.instances(Map.of(Node.State.ALIVE, 3));
        String json = new String(metrics.json(), StandardCharsets.UTF_8);
        for (String name : List.of(
                "msg.alive",
                "msg.dead",
                "msg.suspect",
                "degraded.probe",
                "degraded.timeout",
                "udp.sent",
                "udp.received",
                "tcp.accept",
                "tcp.connect",
                "tcp.sent",
                "gossip",
                "probeNode",
                "pushPullNode",
                "queue.broadcasts",
                "health.score",
                "size.local",
                "size.remote",
                "node.instances")) {
            assertThat(json).contains("\"consul.memberlist." + name + "\"");
        }
        assertThat(json).contains("\"network\":\"lan\"").contains("\"node_state\":\"alive\"");
    }
}
