package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/**
 * A datacenter's Raft term.
 *
 * @param number the term number
 */
public record LeaderTerm(Cluster cluster, String number) {

    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Pattern NUMBER = Pattern.compile("\"term\": ?\"(\\d+)\"");

    /** Returns the current term according to the first server, waiting until that server responds. */
    public static LeaderTerm now(Cluster cluster) {
        Optional<String> number = Awaitility.await("the first server tells the term")
                .atMost(LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> number(cluster), Optional::isPresent);
        return new LeaderTerm(cluster, number.orElseThrow());
    }

    private static Optional<String> number(Cluster cluster) throws IOException {
        try (HttpConnection connection = cluster.connect(cluster.servers().getFirst())) {
            Matcher number = NUMBER.matcher(connection.get("/v1/agent/self").body());
            return number.find() ? Optional.of(number.group(1)) : Optional.empty();
        }
    }

    /** Returns whether this is still the current term. */
    public boolean isCurrent() {
        return now(cluster).number().equals(number);
    }
}
