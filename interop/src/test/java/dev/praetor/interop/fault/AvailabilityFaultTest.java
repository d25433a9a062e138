package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import dev.praetor.interop.fault.nemesis.FaultContext;
import dev.praetor.interop.fault.nemesis.Outage;
import dev.praetor.interop.fault.workload.CounterWorkload;
import dev.praetor.interop.fault.workload.EverydayWorkload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Checks the promise of {@code docs/operate/failures/failure-modes.md}, with default settings and both kinds of client agent. */
@LongRun
@Tag("slow")
final class AvailabilityFaultTest {

    private static final List<String> USUAL = List.of(
            "outage leader stop with gossip",
            "outage leader mute without gossip",
            "outage follower black hole with gossip",
            "outage leader hung disk with gossip");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void oneFailedServerFailsNoRequestSessionOrCheck() throws IOException {
        Profile.require("fault");
        Settings.require(Cluster.networkUnavailableReason());
        List<String> faults = Settings.faults(USUAL, Outage.names());
        FaultContext context = new FaultContext(new SplittableRandom(Seed.VALUE), AvailabilityFaultTest::print);
        print("the logs are in " + directory);
        try (Cluster cluster =
                        Cluster.start(new Layout(3, true, 0, true, Layout.UNTUNED, Map.of(), List.of()), directory);
                ServerProcess withGossip = cluster.startClientAgent("gossip_lan { enabled = true }");
                ServerProcess withoutGossip = cluster.startClientAgent("gossip_lan { enabled = false }");
                CounterWorkload counter = new CounterWorkload(cluster, Duration.ofMillis(100));
                EverydayWorkload workload = new EverydayWorkload(cluster)) {
            Settings.require(cluster.controlsDisks() ? "" : "disk faults cannot be injected on this machine");
            for (ServerProcess agent : List.of(withGossip, withoutGossip)) {
                counter.startClient(agent);
                workload.startClients(agent);
            }
            Outage.Agents agents = new Outage.Agents(withGossip, withoutGossip, workload::awaitProgress);
            awaitRecovery(cluster, withGossip);

            print("longest delays in ms: " + workload.takeDelays());

            List<String> failures = new ArrayList<>();
            for (String fault : faults) {
                FaultRun.inject(new Outage(fault, agents), cluster, context);
                awaitRecovery(cluster, withGossip);
                workload.awaitProgress();
                print("longest delays in ms: " + workload.takeDelays());
                for (String failure : workload.takeFailures()) {
                    print("FAILED " + failure);
                    failures.add(fault + ": " + failure);
                }
            }

            assertThat(failures).isEmpty();
            counter.verify();
            cluster.requireEqualReplicas();
        }
    }

    /** Until everyone knows that a server is back, the next fault would be a second one. */
    private static void awaitRecovery(Cluster cluster, ServerProcess withGossip) {
        Operator operator = new Operator(cluster);
        List<ServerProcess> members = new ArrayList<>(cluster.servers());
        members.add(withGossip);
        Operator.eventually(() -> {
            // Gossip would take up to 30 s to reconnect to a failed member.
            for (ServerProcess server : cluster.servers()) {
                operator.put(server, "/v1/agent/join/" + withGossip.serfAddress(), "");
            }
            for (ServerProcess member : members) {
                assertThat(operator.get(member, "/v1/agent/members").body())
                        .doesNotContainPattern("\"Status\": ?[^1 ]");
            }
            assertThat(operator.get(withGossip, "/v1/operator/autopilot/health").body())
                    .containsPattern("\"FailureTolerance\": ?1");
        });
    }

    /** The time matches that of the agents' logs. */
    private static void print(String message) {
        System.err.println(Instant.now() + "  " + message);
    }
}
