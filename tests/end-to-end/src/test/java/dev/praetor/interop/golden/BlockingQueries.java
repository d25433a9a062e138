package dev.praetor.interop.golden;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Detects that a new blocking query has parked on a server, from the {@code rpc.queries_blocking} gauge. */
final class BlockingQueries {

    private static final Pattern GAUGE = Pattern.compile("^consul_rpc_queries_blocking\\S* (\\S+)$", Pattern.MULTILINE);

    private final Map<Agent, Double> before = new HashMap<>();

    /** Records how many queries are parked now, such as those of replication. */
    BlockingQueries(Iterable<Agent> agents) throws IOException {
        for (Agent agent : agents) {
            before.put(agent, parked(agent));
        }
    }

    /** Waits until an agent has an additional parked query, or until the request completes without blocking. */
    void awaitParked(Future<?> request) {
        await("a parked blocking query")
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> request.isDone() || hasGrown());
    }

    private boolean hasGrown() throws IOException {
        for (Map.Entry<Agent, Double> agent : before.entrySet()) {
            if (parked(agent.getKey()) > agent.getValue()) {
                return true;
            }
        }
        return false;
    }

    private static double parked(Agent agent) throws IOException {
        String metrics = agent.send("GET", "/v1/agent/metrics?format=prometheus", agent.authHeaders(), null)
                .text();
        Matcher gauge = GAUGE.matcher(metrics);
        if (!gauge.find()) {
            throw new IOException("the agent does not report rpc.queries_blocking: " + metrics);
        }
        return Double.parseDouble(gauge.group(1));
    }
}
