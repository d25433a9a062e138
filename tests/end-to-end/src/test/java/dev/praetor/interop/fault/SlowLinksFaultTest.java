package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.HttpResponse;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import dev.praetor.interop.fault.cluster.WanLink;
import dev.praetor.interop.fault.workload.CounterWorkload;
import dev.praetor.interop.fault.workload.EverydayWorkload;
import dev.praetor.interop.fault.workload.OtherSitesWorkload;
import dev.praetor.interop.fault.workload.Senders;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends everyday requests to agents with default timeouts, while every packet between two agents is delayed and some are
 * lost. No request may fail, and no acknowledged write may be lost or applied twice. Delays are printed, but not checked.
 *
 * <p>The manual makes one exception. A takeover deposes Consul's leader, which then fails the writes that it has not
 * committed yet, as in any election. Those requests never reach Praetor, and slow links make them common.
 */
@LongRun
@Tag("slow")
@Tag("soak")
final class SlowLinksFaultTest {

    private static final Duration BETWEEN_REGIONS = Duration.ofMillis(30);
    private static final Duration BETWEEN_CONTINENTS = Duration.ofMillis(160);
    private static final Duration COUNTER_PAUSE = Duration.ofMillis(100);
    private static final Duration TAKEOVER_LIMIT = Duration.ofMinutes(2);

    /** Enough for every connection to lose some packets. */
    private static final int DISTANT_ROUNDS = 5;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @BeforeEach
    void requireLink() throws IOException {
        Profile.require("fault");
        Settings.require(WanLink.unavailableReason(directory));
    }

    @Test
    void leaderCrashFailsNoRequest() throws IOException {
        try (Cluster cluster = Cluster.start(layout(3), directory);
                WanLink link = cluster.separateAgents(BETWEEN_REGIONS, Seed.VALUE);
                ServerProcess agent = cluster.startClientAgent("");
                CounterWorkload counter = new CounterWorkload(cluster, COUNTER_PAUSE);
                Senders senders = new Senders(cluster)) {
            awaitHealthy(cluster, agent);
            counter.startClient(agent);
            new EverydayWorkload(senders).startClients(agent);
            assertNoFailure("before the crash", senders);

            ServerProcess leader = cluster.leader().orElseThrow();
            leader.kill();
            assertNoFailure("after the crash", senders);
            leader.start();
            awaitHealthy(cluster, agent);
            assertNoFailure("after the restart", senders);

            counter.verify();
            cluster.requireEqualReplicas();
            assertLossy(link);
        }
    }

    @Test
    void takeoverFailsOnlyUncommittedWrites() throws IOException {
        String offline = "disable_update_check = true";
        try (Cluster consul = Cluster.startConsul(RealConsul.require(), layout(3, offline), directory);
                WanLink link = consul.separateAgents(BETWEEN_REGIONS, Seed.VALUE);
                ServerProcess agent = consul.startClientAgent(offline);
                ServerProcess first = consul.startStandby();
                ServerProcess second = consul.startStandby();
                ServerProcess third = consul.startStandby();
                CounterWorkload counter = new CounterWorkload(consul, COUNTER_PAUSE);
                Senders senders = new Senders(consul)) {
            awaitHealthy(consul, agent);
            migrate(consul, first, "{\"DryRun\": true, \"SettingsChecked\": true}");
            counter.startClient(agent);
            new EverydayWorkload(senders).startClients(agent);
            assertNoFailure("before the takeover", senders);

            assertThat(failuresDuring(() -> migrate(consul, first, "{\"SettingsChecked\": true}"), senders))
                    .as("during the takeover")
                    .allMatch(SlowLinksFaultTest::isUncommittedWrite);
            Operator operator = new Operator(consul);
            Operator.eventually(() -> assertThat(
                            operator.get(first, "/v1/praetor/migration").body())
                    .contains("\"Phase\":\"active\"", "\"Result\":\"equal\""));
            assertNoFailure("after the takeover", senders);

            counter.verify();
            consul.requireEqualReplicas(List.of(first, second, third));
            assertLossy(link);
        }
    }

    @Test
    void federationAndPeeringFailNoRequest() throws IOException {
        String acls = AvailabilityFaultTest.ACLS;
        try (Cluster cluster = Cluster.start(layout(1, acls, AvailabilityFaultTest.PEERING), directory);
                WanLink link = cluster.separateAgents(BETWEEN_CONTINENTS, Seed.VALUE);
                ServerProcess agent = cluster.startClientAgent(acls);
                ServerProcess federated = cluster.startDatacenter(
                        "dc2",
                        acls
                                + "retry_join_wan = [\"%s\"]"
                                        .formatted(cluster.servers().getFirst().address()));
                ServerProcess peer = cluster.startDatacenter("other", AvailabilityFaultTest.PEERING);
                CounterWorkload counter = new CounterWorkload(cluster, COUNTER_PAUSE);
                Senders senders = new Senders(cluster)) {
            awaitHealthy(cluster, agent);
            OtherSitesWorkload sites = new OtherSitesWorkload(senders);
            sites.startPeering(peer, agent);
            counter.startClient(agent);
            new EverydayWorkload(senders).startClients(agent);
            sites.startFederation(federated, agent);
            for (int round = 1; round <= DISTANT_ROUNDS; round++) {
                assertNoFailure("round " + round, senders);
            }

            counter.verify();
            assertLossy(link);
        }
    }

    private static Layout layout(int servers, String... settings) {
        return new Layout(servers, true, 0, false, Layout.UNTUNED, Map.of(), List.of(settings));
    }

    private static void awaitHealthy(Cluster cluster, ServerProcess agent) {
        Operator operator = new Operator(cluster);
        int tolerance = cluster.layout().servers() / 2;
        Operator.eventually(() -> {
            assertThat(operator.get(agent, "/v1/health/node/" + agent.name()).body())
                    .contains("passing");
            assertThat(operator.get(agent, "/v1/operator/autopilot/health").body())
                    .containsPattern("\"FailureTolerance\": ?" + tolerance);
        });
    }

    /** Repeats the request until the standbys are ready. An attempt that gives up must not fail an application either. */
    private static void migrate(Cluster consul, ServerProcess standby, String options) {
        Operator.eventually(() -> {
            try (HttpConnection connection = consul.connect(standby, TAKEOVER_LIMIT)) {
                HttpResponse response = connection.put("/v1/praetor/migration/run", options);
                System.err.println("migration with " + options + ": " + response.body());
                assertThat(response.ok()).as(response.body()).isTrue();
            }
        });
    }

    /** An agent does not return the error of its catalog write, so that failure shows as a missing tag. */
    private static boolean isUncommittedWrite(String failure) {
        return failure.endsWith("leadership lost while committing log")
                || failure.matches("(?s)agent registration .*to contain:\\s+\"+round-\\d+\"+\\s*");
    }

    /** A client keeps only its first failure, so this collects them much more often than a client sends requests. */
    private static List<String> failuresDuring(Runnable action, Senders senders) {
        List<String> failures = new CopyOnWriteArrayList<>();
        try (ScheduledExecutorService collector = Executors.newSingleThreadScheduledExecutor()) {
            Future<?> collecting = collector.scheduleWithFixedDelay(
                    () -> failures.addAll(senders.takeFailures()), 0, 10, TimeUnit.MILLISECONDS);
            action.run();
            collecting.cancel(false);
        }
        System.err.println("failed requests: " + failures);
        return failures;
    }

    /** Waits for a whole round of every client. A watcher's or a peer's round ends when it shows that round's change. */
    private static void assertNoFailure(String phase, Senders senders) {
        senders.awaitProgress();
        System.err.println(phase + ", longest delays in ms: " + senders.takeDelays());
        assertThat(senders.takeFailures()).as(phase).isEmpty();
    }

    private static void assertLossy(WanLink link) throws IOException {
        assertThat(link.packetLoss())
                .as("the share of dropped packets, which shows that the traffic crossed the link")
                .isBetween(0.005, 0.1);
    }
}
