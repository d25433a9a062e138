package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Seed;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import dev.praetor.interop.fault.nemesis.FaultContext;
import dev.praetor.interop.fault.nemesis.Nemeses;
import dev.praetor.interop.fault.workload.CounterWorkload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills and freezes one server at a time, while clients write through both kinds of client agent. */
@LongRun
@Tag("slow")
@Tag("soak")
final class RepeatedWritesFaultTest {

    /** A loaded machine can take any time for an election, and that must not fail a request. */
    private static final String PATIENT = "performance { rpc_hold_timeout = \"2m\" }\n";

    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** Enough that a fault meets a write in flight on each agent. */
    private static final int CLIENTS_PER_AGENT = 4;

    @TempDir
    private Path directory;

    @Test
    void noRequestFailsAndNoWriteIsAppliedTwice() throws IOException {
        Profile.require("fault");
        FaultContext context = new FaultContext(new SplittableRandom(Seed.VALUE), System.err::println);
        try (Cluster cluster = Cluster.start(Layout.of(3, false, 0, false).with(PATIENT), directory);
                CounterWorkload workload = new CounterWorkload(cluster, Duration.ofMillis(5));
                ServerProcess gossiping = cluster.startClientAgent(PATIENT);
                ServerProcess withoutGossip = cluster.startClientAgent(PATIENT + "gossip_lan { enabled = false }")) {
            // A new cluster needs this only if a loaded machine delays its first stable leader.
            Operator.eventually(() -> assertThat(new Operator(cluster)
                            .put(cluster.servers().getFirst(), "/v1/praetor/finish-upgrade", "")
                            .ok())
                    .isTrue());
            cluster.awaitVoters(LIMIT);
            for (int client = 0; client < CLIENTS_PER_AGENT; client++) {
                workload.startClient(gossiping);
                workload.startClient(withoutGossip);
            }
            workload.awaitProgress();

            for (String fault : List.of("kill leader", "kill follower")) {
                FaultRun.inject(Nemeses.named(fault), cluster, context);
                workload.awaitProgress();
            }
            // Both followers are frozen, because an agent may use either.
            for (ServerProcess server : cluster.without(leader(cluster))) {
                freeze(server, cluster, workload);
            }
            freeze(leader(cluster), cluster, workload);

            workload.verify();
            cluster.requireEqualReplicas();
        }
    }

    private static ServerProcess leader(Cluster cluster) {
        return await("a leader")
                .atMost(LIMIT)
                .until(cluster::leader, Optional::isPresent)
                .orElseThrow();
    }

    /** Resumes the server only after newer writes have followed those that it holds. */
    private static void freeze(ServerProcess server, Cluster cluster, CounterWorkload workload) throws IOException {
        server.pause();
        await(server.name() + " to freeze").until(server::isFrozen);
        workload.awaitProgress();
        server.resume();
        cluster.awaitVoters(LIMIT);
        workload.awaitProgress();
    }
}
