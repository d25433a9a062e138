package dev.praetor.interop.fault.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Runs clients that write replicated objects until stopped. Owned by the fault thread. */
public final class SharedWork implements AutoCloseable {

    /** Paces the writes so that they exercise replication but can all be compared afterwards. */
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final Tally tally = new Tally();
    private final List<SharedClient> clients = new ArrayList<>();
    private final ClientThreads threads = new ClientThreads();

    private SharedWork() {}

    /** Starts one client per {@link ClientRoute}. */
    public static SharedWork start(List<ClientRoute> routes, SplittableRandom random) {
        SharedWork work = new SharedWork();
        for (ClientRoute route : routes) {
            work.clients.add(new SharedClient(route, random.split(), work.tally));
        }
        work.clients.forEach(client -> work.threads.start(client, PAUSE));
        return work;
    }

    public Tally tally() {
        return tally;
    }

    /** Stops the clients. */
    public void stop() {
        threads.stop();
    }

    /** Returns the violations, given the primary datacenter's objects after the clients have stopped. */
    public List<String> violations(SharedObjects actual) {
        List<String> violations = new ArrayList<>(threads.failures());
        clients.forEach(
                client -> client.missing(actual).forEach(each -> violations.add("ACKNOWLEDGED WRITE LOST: " + each)));
        return violations;
    }

    @Override
    public void close() {
        stop();
        clients.forEach(SharedClient::close);
    }
}
