package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Pause;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.report.Outcome;
import dev.praetor.bench.subject.DefaultCluster;
import dev.praetor.bench.subject.Signals;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures what applications on two client agents see when one of three servers fails. */
public enum Availability {
    /** A cluster from {@code init}, which only Praetor has. A failed request fails the run. */
    INIT("availability/init"),
    /** A cluster without ACLs or TLS, for the comparison with Consul. */
    PLAIN("availability/plain");

    private static final int CLIENTS = 2;
    private static final Duration BEFORE_EVENT = Duration.ofSeconds(3);

    /** Lets a restarted server or a new leader finish its startup work. */
    private static final int SETTLE_MILLIS = 3000;

    /** @param seconds how long the load continues after the signal */
    private record Event(String label, boolean hitsLeader, String signal, int seconds) {}

    private static final List<Event> EVENTS = List.of(
            new Event("the leader is stopped", true, "TERM", 10),
            new Event("the leader crashes", true, "KILL", 10),
            new Event("a follower crashes", false, "KILL", 5),
            new Event("a follower freezes", false, "STOP", 20),
            new Event("the leader freezes", true, "STOP", 20));

    private final String label;

    Availability(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    /** Runs every event with the given {@code raft_multiplier}, or with the default for 0. */
    public Outcome measure(String executable, int multiplier) throws InterruptedException {
        List<Measurement> results = new ArrayList<>();
        List<String> hcl =
                multiplier == 0 ? List.of() : List.of("performance { raft_multiplier = " + multiplier + " }");
        try (DefaultCluster cluster = new DefaultCluster(executable, CLIENTS, hcl);
                Signals signals = new Signals()) {
            if (this == INIT) {
                cluster.enroll();
            } else {
                cluster.startPlain();
            }
            String token = EverydayLoad.prepare(cluster);
            int failures = 0;
            for (Event event : EVENTS) {
                EverydayLoad.Result result = measure(event, cluster, token, signals);
                String row = label + ": " + event.label();
                System.err.println(row + ": " + result);
                results.add(new Measurement(row + ", failed requests", "", result.failedRequests()));
                results.add(new Measurement(row + ", failed watches", "", result.failedWatches()));
                results.add(new Measurement(row + ", slowest request or watch", "ms", result.slowestNanos() / 1e6));
                failures += result.failedRequests() + result.failedWatches();
            }
            return new Outcome(results, this == PLAIN || failures == 0);
        } catch (IOException failure) {
            System.err.println(label + " aborted: " + failure.getMessage());
            return new Outcome(results, false);
        }
    }

    /** An agent does not say which server it uses, so a follower's event hits each server in turn, and the worst counts. */
    private static EverydayLoad.Result measure(Event event, DefaultCluster cluster, String token, Signals signals)
            throws IOException, InterruptedException {
        if (event.hitsLeader()) {
            return hit(cluster.leader(), event, cluster, token, signals);
        }
        EverydayLoad.Result worst = new EverydayLoad.Result(0, 0, 0, "");
        for (int server = 0; server < DefaultCluster.SERVERS; server++) {
            cluster.makeFollower(server);
            worst = worst.max(hit(server, event, cluster, token, signals));
        }
        return worst;
    }

    private static EverydayLoad.Result hit(
            int victim, Event event, DefaultCluster cluster, String token, Signals signals)
            throws IOException, InterruptedException {
        Pause.ofMillis(SETTLE_MILLIS);
        EverydayLoad.Result result;
        try (EverydayLoad load = new EverydayLoad(cluster, token, (victim + 1) % DefaultCluster.SERVERS)) {
            Pause.ofMillis(BEFORE_EVENT.toMillis());
            signals.send(event.signal(), cluster.pid(victim));
            Pause.ofMillis(event.seconds() * 1000L);
            result = load.finish();
        }
        cluster.restart(victim);
        return result;
    }
}
