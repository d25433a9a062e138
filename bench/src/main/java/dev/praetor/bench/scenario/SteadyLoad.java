package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A long fault-free load, during which any term change is a spurious election.
 *
 * @param load the load to apply
 */
record SteadyLoad(String name, ClosedLoop load) implements Scenario {

    @Override
    public List<Measurement> run(Target target) throws IOException {
        long before = term(target.address());
        List<Measurement> results = new ArrayList<>(load.run(target));
        results.add(new Measurement(name + ": spurious elections", "", term(target.address()) - before));
        return results;
    }

    /** Returns a server's Raft term. */
    static long term(InetSocketAddress server) throws IOException {
        return raftStat(server, "term");
    }

    /** Returns one of a server's Raft statistics. */
    static long raftStat(InetSocketAddress server, String name) throws IOException {
        try (SimpleClient client = new SimpleClient(server, Duration.ofMinutes(1))) {
            return raftStat(client.mustCall(Requests.get("/v1/agent/self")).body(), name);
        }
    }

    /** Returns a Raft statistic from the response of {@code agent/self}. */
    static long raftStat(String self, String name) throws IOException {
        Matcher value = Pattern.compile("\"" + name + "\": ?\"(\\d+)\"").matcher(self);
        if (!value.find()) {
            throw new IOException("no Raft " + name + " in agent/self");
        }
        return Long.parseLong(value.group(1));
    }
}
