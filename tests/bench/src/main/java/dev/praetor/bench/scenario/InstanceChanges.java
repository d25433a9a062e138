package dev.praetor.bench.scenario;

import dev.praetor.bench.load.DnsQueries;
import dev.praetor.bench.load.Latencies;
import dev.praetor.bench.load.Pause;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.load.WebInstance;
import dev.praetor.bench.subject.DefaultCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;

/**
 * Starts and kills instances with an HTTP check on one client agent, and watches DNS on another. With a fixed schedule, a
 * result depends on when in the check's interval the instance is killed. So many services run in parallel, and their
 * pauses are spread evenly over the interval.
 */
record InstanceChanges(PropagationRun run, DefaultCluster cluster) {

    static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    private static final double BUDGET = 0.1;
    private static final int SERVICES = 40;
    private static final int APPLICATIONS = 20;
    private static final int INSTANCES = 3;
    private static final int STAGGER_MILLIS = 250;
    private static final Duration CALL_INTERVAL = Duration.ofMillis(50);

    static void measure(PropagationRun run) throws IOException, InterruptedException {
        InstanceChanges changes = new InstanceChanges(run, run.startCluster());
        PropagationRun.inParallel(run.scaled(SERVICES), changes::warmUp);
        changes.measureDns();
        changes.measureCalls();
    }

    /** Takes an unmeasured instance through the same code, with a short interval. */
    private void warmUp(int number) throws IOException {
        String service = "warm-up-" + number;
        int agent = cluster.clients().getFirst();
        Pause.ofMillis((long) number * STAGGER_MILLIS);
        try (WebInstance instance = new WebInstance(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            cluster.call(agent, instance.registration(service, service, Duration.ofSeconds(1)));
            awaitInDns(resolver(), service, 1);
        }
        awaitInDns(resolver(), service, 0);
        cluster.call(agent, Requests.put("/v1/agent/service/deregister/" + service, ""));
    }

    private void measureDns() throws IOException, InterruptedException {
        int services = run.scaled(SERVICES);
        long[][] nanos = new long[services][];
        PropagationRun.inParallel(services, number -> nanos[number] = crashAndRestart(number, services));
        List<String> rows =
                List.of("a new instance in DNS", "a crashed instance out of DNS", "a restarted instance in DNS");
        for (int row = 0; row < rows.size(); row++) {
            Latencies delays = new Latencies();
            for (long[] service : nanos) {
                delays.add(service[row]);
            }
            run.add(rows.get(row), delays, BUDGET);
        }
    }

    private long[] crashAndRestart(int number, int count) throws IOException {
        String service = "app-" + number;
        Pause.ofMillis((long) number * STAGGER_MILLIS);
        long started = System.nanoTime();
        WebInstance instance = start(service, 0);
        awaitInDns(resolver(), service, 1);
        long appeared = System.nanoTime() - started;

        Pause.ofMillis(pause(number, count).toMillis());
        instance.close();
        long left = awaitInDns(resolver(), service, 0);

        Pause.ofMillis(pause(count - 1 - number, count).toMillis());
        run.own(new WebInstance(instance.address()));
        return new long[] {appeared, left, awaitInDns(resolver(), service, 1)};
    }

    private void measureCalls() throws IOException, InterruptedException {
        int applications = run.scaled(APPLICATIONS);
        LongAdder failed = new LongAdder();
        PropagationRun.inParallel(applications, number -> failed.add(callThroughCrash(number, applications)));
        run.add(
                "failed calls when one of three instances is killed",
                "calls",
                failed.doubleValue() / applications,
                BUDGET);
    }

    /** Looks up the service before each call, and returns how many calls failed. */
    private int callThroughCrash(int number, int count) throws IOException {
        String service = "backend-" + number;
        Pause.ofMillis((long) number * STAGGER_MILLIS);
        List<WebInstance> instances = new ArrayList<>();
        for (int index = 1; index < INSTANCES; index++) {
            instances.add(start(service, index));
        }
        awaitInDns(resolver(), service, INSTANCES - 1);
        // The pause counts from this instance's first probe.
        WebInstance victim = start(service, 0);
        instances.add(victim);
        awaitInDns(resolver(), service, INSTANCES);

        long callsBefore = pause(number, count).dividedBy(CALL_INTERVAL);
        long callsAfter = CHECK_INTERVAL.plusSeconds(2).dividedBy(CALL_INTERVAL);
        long started = System.nanoTime();
        int failed = 0;
        for (long call = 0; call < callsBefore + callsAfter; call++) {
            Pause.until(started + call * CALL_INTERVAL.toNanos());
            if (call == callsBefore) {
                victim.close();
            }
            failed += call(service, instances) ? 0 : 1;
        }
        return failed;
    }

    private boolean call(String service, List<WebInstance> instances) throws IOException {
        List<InetAddress> found = lookUp(resolver(), service);
        if (found.isEmpty()) {
            return false;
        }
        InetAddress chosen = found.get(ThreadLocalRandom.current().nextInt(found.size()));
        InetSocketAddress address = instances.stream()
                .map(WebInstance::address)
                .filter(each -> each.getAddress().equals(chosen))
                .findFirst()
                .orElseThrow(() -> new IOException("DNS returned " + chosen + ", which is no instance of " + service));
        try (SimpleClient client = new SimpleClient(address, PropagationRun.TIMEOUT)) {
            return client.call(Requests.get("/")).status() == 200;
        } catch (IOException unreachable) {
            return false;
        }
    }

    private static Duration pause(int number, int count) {
        return CHECK_INTERVAL
                .multipliedBy(2L * number + 1)
                .dividedBy(2L * count)
                .plusSeconds(1);
    }

    /** The instances of a service have different addresses, so that A records tell them apart. */
    private WebInstance start(String service, int index) throws IOException {
        WebInstance instance = run.own(new WebInstance(new InetSocketAddress("127.0.0." + (1 + index), 0)));
        cluster.call(
                cluster.clients().getFirst(), instance.registration(service, service + "-" + index, CHECK_INTERVAL));
        return instance;
    }

    private InetSocketAddress resolver() {
        return cluster.dns(cluster.clients().getLast());
    }

    /** Returns the nanoseconds until DNS lists that many instances. */
    static long awaitInDns(InetSocketAddress agent, String service, int instances) throws IOException {
        return PropagationRun.poll(
                instances + " instances of " + service + " in DNS",
                () -> lookUp(agent, service).size() == instances);
    }

    private static List<InetAddress> lookUp(InetSocketAddress agent, String service) throws IOException {
        return DnsQueries.lookUp(agent, service + ".service.consul", PropagationRun.TIMEOUT);
    }
}
