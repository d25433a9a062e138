package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.TwoDatacenters;
import dev.praetor.interop.fault.nemesis.FaultContext;
import dev.praetor.interop.fault.nemesis.Nemeses;
import dev.praetor.interop.fault.nemesis.Nemesis;
import dev.praetor.interop.fault.workload.CheckResult;
import dev.praetor.interop.fault.workload.ClientRoute;
import dev.praetor.interop.fault.workload.LeaderTerm;
import dev.praetor.interop.fault.workload.SharedObjects;
import dev.praetor.interop.fault.workload.SharedWork;
import dev.praetor.interop.fault.workload.StableLeader;
import dev.praetor.interop.fault.workload.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Runs clients against two datacenters while repeatedly cutting and healing the WAN link. Each partition also kills a
 * leader, alternating between the datacenters. Owned by one thread; single use.
 */
final class DatacentersRun {

    private static final int SERVERS = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** How long replication may take to catch up after the link is healed. */
    private static final Duration REPLICATION_TIMEOUT = Duration.ofMinutes(1);

    private static final int MAX_ELECTIONS = 4;

    /** The number of new writes that shows a datacenter is serving its clients. */
    private static final int WRITES = 30;

    /** Each client's pause between requests. Six servers share one machine, and this is not a load test. */
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final int partitions;
    private final SplittableRandom random;
    private final long seed;
    private final long startNanos = System.nanoTime();
    private final List<String> violations = new ArrayList<>();

    /**
     * @param partitions how often to cut the link
     * @param seed the seed for all random choices
     */
    DatacentersRun(int partitions, long seed) {
        this.partitions = partitions;
        this.seed = seed;
        this.random = new SplittableRandom(seed);
    }

    /** A datacenter and the clients that use its keys. */
    private record Site(String name, Cluster cluster, Workload workload) {}

    /**
     * The result of a run.
     *
     * @param checkResults the results for both datacenters
     * @param violations the violations observed during fault injection
     * @param lost the fraction of packets that the link dropped
     */
    record Result(List<CheckResult> checkResults, List<String> violations, double lost) {}

    /** Runs the test and prints a report. */
    Result run(Path directory) throws IOException {
        try (TwoDatacenters sites = TwoDatacenters.start(SERVERS, directory, seed)) {
            print("both datacenters serve");
            awaitReplicas(sites);
            Cluster primary = sites.primary();
            Cluster secondary = sites.secondary();
            try (Workload one = Workload.start(primary, new ClientRoute(secondary, "dc1"), PAUSE, random.split());
                    Workload two = Workload.start(secondary, new ClientRoute(primary, "dc2"), PAUSE, random.split())) {
                List<Site> order = Arrays.asList(new Site("dc1", primary, one), new Site("dc2", secondary, two));
                Collections.rotate(order, random.nextInt(2));
                for (int round = 0; round < partitions; round++) {
                    cutAndHeal(sites, order.getFirst(), order.getLast());
                    Collections.reverse(order);
                }
                one.stop();
                two.stop();
                Result result = new Result(List.of(one.evaluate(), two.evaluate()), violations, sites.packetLoss());
                report(result);
                primary.requireEqualReplicas(primary.servers());
                secondary.requireEqualReplicas(secondary.servers());
                return result;
            }
        }
    }

    /**
     * @param faulted the datacenter whose leader is also killed
     */
    private void cutAndHeal(TwoDatacenters sites, Site faulted, Site healthy) throws IOException {
        List<ClientRoute> routes = List.of(ClientRoute.direct(sites.primary()), ClientRoute.direct(sites.secondary()));
        try (SharedWork shared = SharedWork.start(routes, random.split())) {
            awaitWrites(faulted, healthy);
            StableLeader stableLeader = StableLeader.now(healthy.cluster(), healthy.workload());
            sites.cut();
            print("the WAN link is cut");
            awaitWrites(faulted, healthy);
            Nemesis kill = Nemeses.named("kill leader");
            kill.inject(
                            faulted.cluster(),
                            new FaultContext(random.split(), message -> print(faulted.name() + ": " + message)))
                    .require(kill.name());
            print(faulted.name() + ": writes everywhere after "
                    + faulted.cluster().awaitWritable(TIMEOUT).toMillis() + " ms");
            sites.awaitPartitioned(TIMEOUT);
            print("every server has noticed that the WAN link is cut");
            awaitWrites(faulted, healthy);
            sites.heal();
            print("the WAN link is restored");
            shared.stop();
            SharedObjects originals = awaitReplicas(sites);
            violations.addAll(shared.violations(originals));
            sites.awaitReconnected(TIMEOUT);
            print("every server reaches the other datacenter; written for both: " + shared.tally());
            stableLeader.violation().ifPresent(violations::add);
        }
    }

    private void awaitWrites(Site... sites) {
        for (Site site : sites) {
            long before = site.workload().tally().of("Append acknowledged");
            Awaitility.await("a datacenter serves its own clients")
                    .atMost(TIMEOUT)
                    .until(() -> site.workload().tally().of("Append acknowledged") >= before + WRITES);
        }
    }

    /**
     * Waits until the secondary datacenter has replicated the primary's objects, and returns them. Replication runs on
     * the leader, so the timeout restarts after an election, which can happen on a slow machine.
     */
    private SharedObjects awaitReplicas(TwoDatacenters sites) {
        for (int elections = 0; ; elections++) {
            LeaderTerm term = LeaderTerm.now(sites.secondary());
            try {
                return awaitReplicasWithinOneTerm(sites);
            } catch (ConditionTimeoutException late) {
                if (elections == MAX_ELECTIONS || term.isCurrent()) {
                    throw late;
                }
                print("the leader that copies was replaced");
            }
        }
    }

    private SharedObjects awaitReplicasWithinOneTerm(TwoDatacenters sites) {
        AtomicReference<SharedObjects> originals = new AtomicReference<>();
        Awaitility.await("replication has converged")
                .atMost(REPLICATION_TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    assertThat(SharedObjects.readLists(sites.secondary()))
                            .isEqualTo(SharedObjects.readLists(sites.primary()));
                    originals.set(SharedObjects.readAll(sites.primary()));
                    assertThat(SharedObjects.readAll(sites.secondary())).isEqualTo(originals.get());
                });
        print("replication has converged");
        return originals.get();
    }

    private void print(String message) {
        System.err.printf(Locale.ROOT, "%7.2f s  %s%n", (System.nanoTime() - startNanos) / 1e9, message);
    }

    private void report(Result result) {
        System.err.printf(Locale.ROOT, """
            === two datacenters, seed %d ===
            the line lost %.2f %% of its packets
            %s
            """, seed, result.lost() * 100, String.join("\n", violations));
        result.checkResults().forEach(checkResult -> System.err.println(checkResult.report()));
    }
}
