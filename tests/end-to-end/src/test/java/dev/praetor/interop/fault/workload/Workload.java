package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.check.KvCall;
import dev.praetor.interop.fault.check.KvModel;
import dev.praetor.interop.fault.check.KvResponse;
import dev.praetor.interop.fault.check.Linearizability;
import dev.praetor.interop.fault.check.LockCall;
import dev.praetor.interop.fault.check.LockModel;
import dev.praetor.interop.fault.check.LockResponse;
import dev.praetor.interop.fault.check.Operation;
import dev.praetor.interop.fault.check.Report;
import dev.praetor.interop.fault.check.Verdict;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs concurrent clients and then checks their histories. Owned by the fault thread. */
public final class Workload implements AutoCloseable {

    private static final Duration PART_LIMIT = Duration.ofSeconds(20);
    private static final Duration FINAL_LIMIT = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofMillis(2);
    private static final Duration JAVA_PAUSE = Duration.ofMillis(100);
    private static final Duration AGENTLESS_PAUSE = Duration.ofMillis(100);

    private final Cluster cluster;
    private final Tally tally = new Tally();
    private final Groups groups = new Groups("group", 3);
    private final Groups locks = new Groups("lock", 2);
    private final List<KvClient> kvClients = new ArrayList<>();
    private final List<JavaWriter> javaWriters = new ArrayList<>();
    private final List<LockClient> lockClients = new ArrayList<>();
    private final List<AppendClient> appendClients = new ArrayList<>();
    private final ClientThreads threads = new ClientThreads();
    private @Nullable AgentlessClient agentless;

    private Workload(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Starts the clients. */
    public static Workload start(Cluster cluster, SplittableRandom random) {
        return start(cluster, ClientRoute.direct(cluster), PAUSE, random);
    }

    /**
     * Starts the clients, sending every third client over the route {@code other}.
     *
     * @param pause each client's delay between a response and its next request
     */
    public static Workload start(Cluster cluster, ClientRoute other, Duration pause, SplittableRandom random) {
        Workload workload = new Workload(cluster);
        ClientRoute direct = ClientRoute.direct(cluster);
        int number = 0;
        for (int client = 1; client <= 6; client++) {
            ClientRoute route = client % 3 == 0 ? other : direct;
            workload.kvClients.add(new KvClient(number++, route, random.split(), workload.groups, workload.tally));
        }
        for (int client = 1; client <= 3; client++) {
            ClientRoute route = client % 3 == 0 ? other : direct;
            workload.lockClients.add(new LockClient(number++, route, random.split(), workload.locks, workload.tally));
        }
        for (int client = 1; client <= Math.max(2, cluster.layout().servers()); client++) {
            ClientRoute route = client % 3 == 0 ? other : direct;
            workload.appendClients.add(new AppendClient(number++, route, workload.tally));
        }
        workload.clients().forEach(client -> workload.threads.start(client, pause));
        return workload;
    }

    /** Adds a client that registers cluster-owned instances. The servers need {@code agentless.agent_api}. */
    public void startAgentless(SplittableRandom random) {
        agentless = new AgentlessClient(ClientRoute.direct(cluster), random, tally);
        threads.start(agentless, AGENTLESS_PAUSE);
    }

    /** Adds three writers that use the Java client with the addresses of all servers. */
    public void startJavaWriters(SplittableRandom random) {
        for (int count = 0; count < 3; count++) {
            JavaWriter writer = new JavaWriter(clients().size(), cluster, random.split(), groups, tally);
            javaWriters.add(writer);
            threads.start(writer, JAVA_PAUSE);
        }
    }

    private List<Client> clients() {
        List<Client> clients = new ArrayList<>(kvClients);
        clients.addAll(javaWriters);
        clients.addAll(lockClients);
        clients.addAll(appendClients);
        if (agentless != null) {
            clients.add(agentless);
        }
        return clients;
    }

    public Tally tally() {
        return tally;
    }

    /** Stops the clients. */
    public void stop() {
        threads.stop();
    }

    /**
     * Stops the clients, reads all data once more and checks the histories. The cluster must be healed first.
     *
     * @return the result, with a description of each violation
     */
    public CheckResult evaluate() {
        stop();
        List<String> violations = new ArrayList<>(threads.failures());
        for (JavaWriter writer : javaWriters) {
            retryUntil(writer::step, violations, "the Java client cannot write");
        }
        KvClient reader = kvClients.getFirst();
        for (String group : groups.all()) {
            retryRead(violations, "group " + group, () -> reader.readAll(group));
        }
        LockClient lockReader = lockClients.getFirst();
        for (String lock : locks.all()) {
            retryRead(violations, "lock " + lock, () -> lockReader.readHolder(lock));
        }
        List<Operation<KvCall, KvResponse>> history = new ArrayList<>();
        kvClients.forEach(client -> history.addAll(client.history()));
        javaWriters.forEach(writer -> history.addAll(writer.history()));
        List<Operation<KvCall, KvResponse>> withDefaultReads = new ArrayList<>(history);
        kvClients.forEach(client -> withDefaultReads.addAll(client.defaultReads()));
        Linearizability<KvModel.State, KvCall, KvResponse> keys = new Linearizability<>(new KvModel(), PART_LIMIT);
        int undecided = 0;
        for (Verdict<KvCall, KvResponse> verdict : keys.check(history)) {
            if (verdict instanceof Verdict.Violation) {
                violations.add(Report.of(verdict));
            } else {
                undecided++;
            }
        }
        List<Operation<LockCall, LockResponse>> lockHistory = lockClients.stream()
                .flatMap(client -> client.history().stream())
                .toList();
        Linearizability<LockModel.State, LockCall, LockResponse> lockChecker =
                new Linearizability<>(new LockModel(), PART_LIMIT);
        for (Verdict<LockCall, LockResponse> verdict : lockChecker.check(lockHistory)) {
            if (verdict instanceof Verdict.Violation) {
                violations.add(Report.of(verdict));
            } else {
                undecided++;
            }
        }
        int acknowledged = 0;
        for (AppendClient client : appendClients) {
            acknowledged += client.count();
            verifyAcknowledged(client, violations);
        }
        if (agentless != null) {
            verifyInstances(agentless, violations);
        }
        List<String> defaultReads = keys.check(withDefaultReads).stream()
                .filter(Verdict.Violation.class::isInstance)
                .map(Report::of)
                .toList();
        return new CheckResult(
                history.size() + lockHistory.size() + acknowledged,
                keys.count(history) + lockChecker.count(lockHistory),
                acknowledged,
                undecided,
                violations,
                defaultReads,
                tally.toString());
    }

    private static void retryRead(List<String> violations, String description, BooleanSupplier read) {
        retryUntil(read, violations, description + " cannot be read");
    }

    private static void retryUntil(BooleanSupplier succeeds, List<String> violations, String failure) {
        long deadline = System.nanoTime() + FINAL_LIMIT.toNanos();
        while (!succeeds.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                violations.add(failure + " when all faults are over");
                return;
            }
        }
    }

    private static void verifyInstances(AgentlessClient client, List<String> violations) {
        retryRead(violations, "the cluster-owned instances", () -> {
            // One more instance shows that the agent API works again.
            List<String> wrong = client.step() ? client.violations() : null;
            if (wrong != null) {
                violations.addAll(wrong);
            }
            return wrong != null;
        });
    }

    private void verifyAcknowledged(AppendClient client, List<String> violations) {
        try (HttpConnection connection = cluster.connect(cluster.servers().getFirst())) {
            retryRead(violations, "the acknowledged keys", () -> {
                List<String> missing = client.missing(connection);
                if (missing != null && !missing.isEmpty()) {
                    violations.add("ACKNOWLEDGED WRITES LOST: " + missing.size() + " of " + client.count() + ", "
                            + missing.subList(0, Math.min(5, missing.size())));
                }
                return missing != null;
            });
        }
    }

    @Override
    public void close() {
        stop();
        clients().forEach(Client::close);
    }
}
