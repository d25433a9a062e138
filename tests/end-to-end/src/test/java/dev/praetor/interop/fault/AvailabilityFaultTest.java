package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Lists;
import dev.praetor.build.Seed;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import dev.praetor.interop.fault.nemesis.FaultContext;
import dev.praetor.interop.fault.nemesis.Outage;
import dev.praetor.interop.fault.workload.CounterWorkload;
import dev.praetor.interop.fault.workload.EverydayWorkload;
import dev.praetor.interop.fault.workload.OtherSitesWorkload;
import dev.praetor.interop.fault.workload.ProgramsWorkload;
import dev.praetor.interop.fault.workload.Senders;
import dev.praetor.interop.fault.workload.Senders.Entrance;
import dev.praetor.interop.xds.EnvoyBinary;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Checks the promise of {@code docs/operate/failures/failure-modes.md}, with default settings. */
@LongRun
@Tag("slow")
@Tag("soak")
final class AvailabilityFaultTest {

    private static final List<String> USUAL = List.of(
            "outage leader stop with gossip",
            "outage leader mute without gossip",
            "outage follower black hole with gossip",
            "outage leader hung disk with gossip");

    private static final String TOKEN = "aaaaaaaa-0000-4000-8000-000000000001";
    static final String ACLS = """
        primary_datacenter = "dc1"
        acl {
          enabled = true, default_policy = "deny"
          tokens { initial_management = "%1$s", default = "%1$s", replication = "%1$s" }
        }
        """.formatted(TOKEN);
    static final String PEERING = "ports { grpc_tls = 8503 }\naddresses { grpc_tls = \"0.0.0.0\" }";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @BeforeEach
    void requireNamespaces() {
        Profile.require("fault");
        Settings.require(Cluster.networkUnavailableReason());
        print("the logs are in " + directory);
    }

    @Test
    void oneFailedServerFailsNoRequestSessionOrCheck() throws IOException {
        List<String> faults = Settings.faults(USUAL, USUAL);
        try (Cluster cluster = startServers();
                ServerProcess withGossip = cluster.startClientAgent("gossip_lan { enabled = true }");
                ServerProcess withoutGossip = cluster.startClientAgent("gossip_lan { enabled = false }");
                CounterWorkload counter = new CounterWorkload(cluster, Duration.ofMillis(100));
                Senders senders = new Senders(cluster)) {
            for (ServerProcess agent : List.of(withGossip, withoutGossip)) {
                counter.startClient(agent);
                new EverydayWorkload(senders).startClients(agent);
            }
            inject(
                    faults,
                    cluster,
                    senders,
                    new Outage.Agents(withGossip, withoutGossip, List.of(), senders::awaitProgress, _ -> {}, () -> {}));
            counter.verify();
            cluster.requireEqualReplicas();
        }
    }

    @Test
    void everyWayInMakesProgressDuringTheSameOutages() throws IOException {
        String envoy = EnvoyBinary.path();
        List<String> faults =
                Settings.faults(Lists.concat(USUAL, List.of("outage follower freeze federated")), Outage.names());
        try (Cluster cluster = startServers(ACLS, PEERING);
                ServerProcess withGossip = cluster.startClientAgent(ACLS + "ports { grpc = 8502 }");
                ServerProcess withoutGossip = cluster.startClientAgent(ACLS + "gossip_lan { enabled = false }");
                ServerProcess federated = cluster.startDatacenter("dc2", ACLS);
                ServerProcess peer = cluster.startDatacenter("other", PEERING);
                CounterWorkload counter = new CounterWorkload(cluster, Duration.ofMillis(100));
                Senders senders = new Senders(cluster)) {
            EverydayWorkload everyday = new EverydayWorkload(senders);
            OtherSitesWorkload sites = new OtherSitesWorkload(senders);
            ProgramsWorkload programs = new ProgramsWorkload(senders, cluster, directory);
            AtomicReference<ServerProcess> healthy =
                    new AtomicReference<>(cluster.servers().getFirst());
            Consumer<ServerProcess> avoid = victim -> {
                healthy.set(cluster.without(victim).getFirst());
                senders.awaitProgress();
            };
            Outage.Agents agents = new Outage.Agents(
                    withGossip,
                    withoutGossip,
                    List.of(federated, peer),
                    senders::awaitProgress,
                    avoid,
                    () -> programs.runLockCommand(withoutGossip));
            awaitRecovery(cluster, agents);

            // Starting these takes the most CPU, so they precede the load.
            sites.startPeering(peer, withoutGossip);
            programs.startEnvoy(withGossip, envoy, TOKEN);
            programs.startWatchCommand(withoutGossip);
            programs.startLockCommand(withGossip);
            for (ServerProcess agent : List.of(withGossip, withoutGossip)) {
                counter.startClient(agent);
                everyday.startClients(agent);
                everyday.startQueriesAndTokens(Entrance.of(agent), agent.name());
            }
            programs.startJavaClient(withoutGossip);
            Entrance server = new Entrance("server", () -> Objects.requireNonNull(healthy.get()), Entrance.LIGHT);
            everyday.startRequests(server);
            everyday.startQueriesAndTokens(server, server.name());
            sites.startFederation(federated, withGossip);

            inject(faults, cluster, senders, agents);
            counter.verify();
            cluster.requireEqualReplicas();
        }
    }

    private Cluster startServers(String... settings) throws IOException {
        return Cluster.start(new Layout(3, true, 0, true, Layout.UNTUNED, Map.of(), List.of(settings)), directory);
    }

    /** An outage ends only after every client has finished a whole round in it, so a run without failures proves progress. */
    private static void inject(List<String> faults, Cluster cluster, Senders senders, Outage.Agents agents)
            throws IOException {
        Settings.require(cluster.controlsDisks() ? "" : "disk faults cannot be injected on this machine");
        FaultContext context = new FaultContext(new SplittableRandom(Seed.VALUE), AvailabilityFaultTest::print);
        awaitRecovery(cluster, agents);
        List<String> failures = new ArrayList<>(report("before any outage", senders));
        for (String fault : faults) {
            FaultRun.inject(new Outage(fault, agents), cluster, context);
            awaitRecovery(cluster, agents);
            failures.addAll(report(fault, senders));
        }
        assertThat(failures).isEmpty();
    }

    private static List<String> report(String phase, Senders senders) {
        senders.awaitProgress();
        print("longest delays in ms: " + senders.takeDelays());
        List<String> failures = senders.takeFailures().stream()
                .map(failure -> phase + ": " + failure)
                .toList();
        failures.forEach(failure -> print("FAILED " + failure));
        return failures;
    }

    /** Until everyone knows that a server is back, the next fault would be a second one. */
    private static void awaitRecovery(Cluster cluster, Outage.Agents agents) {
        ServerProcess withGossip = agents.withGossip();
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
            if (!agents.otherSites().isEmpty()) {
                ServerProcess federated = agents.otherSites().getFirst();
                for (ServerProcess server : cluster.servers()) {
                    operator.put(server, "/v1/agent/join/" + federated.address() + "?wan=1", "");
                }
                assertThat(operator.get(federated, "/v1/agent/members?wan=1").body())
                        .contains(".dc1")
                        .doesNotContainPattern("\"Status\": ?[^1 ]");
            }
            for (ServerProcess server : cluster.servers()) {
                assertThat(operator.get(server, "/v1/health/node/" + server.name())
                                .body())
                        .contains("passing");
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
