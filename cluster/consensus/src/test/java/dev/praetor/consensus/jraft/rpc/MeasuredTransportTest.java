package dev.praetor.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.metrics.ManualMetrics;
import dev.praetor.base.metrics.MetricNames;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.base.time.SleepingTimers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Checks the metric names in metrics.md over an in-memory transport. */
class MeasuredTransportTest {

    @Test
    void recordsReplicationByPeerAndRequestsByType() throws InterruptedException {
        try (SleepingTimers timers = new SleepingTimers("timers");
                Metrics metrics = ManualMetrics.create()) {
            RaftTransport transport = new MeasuredTransport(new InProcessTransport(timers), metrics);
            for (String id : List.of("a", "b")) {
                transport.serve(
                        id,
                        new ClusterIdentity("x", _ -> {}),
                        (from, kind, request, responder) -> responder.accept(request));
            }
            transport.appending("b", 3);
            CountDownLatch responded = new CountDownLatch(3);
            for (RaftMessage kind : List.of(RaftMessage.APPEND, RaftMessage.HEARTBEAT, RaftMessage.HEARTBEAT)) {
                transport.send(
                        "a", "b", kind, new byte[0], Duration.ofSeconds(20), new RaftTransport.ResponseCallback() {
                            @Override
                            public void received(byte[] response) {
                                responded.countDown();
                            }

                            @Override
                            public void failed(String reason, boolean timedOut) {}
                        });
            }
            assertThat(responded.await(60, TimeUnit.SECONDS)).isTrue();
            assertThat(new String(metrics.json(), StandardCharsets.UTF_8))
                    .contains(
                            "consul.raft.replication.appendEntries.rpc.b",
                            "consul.raft.replication.heartbeat.b",
                            "{\"Name\":\"consul.raft.replication.appendEntries.logs.b\",\"Count\":1,\"Rate\":0.3,\"Sum\":3,",
                            "\"peer_id\":\"b\"",
                            "consul.raft.rpc.appendEntries",
                            "consul.raft.rpc.processHeartbeat");
        }
    }

    @Test
    void seriesOfAFormerPeerExpire() {
        ManualClock clock = new ManualClock();
        ManualTimers timers = new ManualTimers(clock);
        MetricNames names = new MetricNames("consul", "", List.of(), true);
        try (Metrics metrics = new Metrics(names, Duration.ofMinutes(1), List.of(), clock, timers)) {
            RaftTransport transport = new MeasuredTransport(new InProcessTransport(timers), metrics);
            transport.appending("former-peer", 1);
            for (int i = 0; i < 3; i++) {
                transport.appending("b", 2);
                timers.advance(Duration.ofSeconds(30));
            }
            assertThat(metrics.prometheus())
                    .asString(StandardCharsets.UTF_8)
                    .contains("appendEntries_logs{peer_id=\"b\"} 6\n")
                    .doesNotContain("former-peer", "former_peer");
        }
    }
}
