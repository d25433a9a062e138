package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * A leader and its term.
 *
 * <p>On a busy machine, a term can end at any time because a healthy server was starved of CPU, so an election during a
 * fault proves nothing. But such an election always leaves a trace: it needs a quorum, so some healthy server must have
 * given up on the leader in that term, and logs it. A term that ends without such a line was ended by the faulty server.
 *
 * @param logOffsets where each server's log began to count. Earlier lines may belong to an earlier fault
 */
record Tenure(ServerProcess leader, long term, Map<ServerProcess, Integer> logOffsets) {

    private static final Pattern TERM = Pattern.compile("\"term\": ?\"(\\d+)\"");
    private static final Pattern LAST_INDEX = Pattern.compile("\"last_log_index\": ?\"(\\d+)\"");
    private static final Pattern COMMIT_INDEX = Pattern.compile("\"commit_index\": ?\"(\\d+)\"");
    private static final Pattern LEADING = Pattern.compile("\"state\": ?\"Leader\"");

    private static final Duration ELECTION_LIMIT = Duration.ofMinutes(3);

    /** A server logs some of these events only after it has applied its log. */
    private static final Duration LOG_DELAY = Duration.ofSeconds(30);

    private static final List<String> CAUSES = List.of(
            "lost contact with a quorum",
            "lost contact with the leader",
            "granted a pre-vote",
            "a quorum of servers receives no log entries from this leader",
            "a quorum of servers cannot connect to this leader");

    /** Waits until every server has contact with a leader and has received its log, so that all count as healthy. */
    static Tenure begin(Cluster cluster, Duration limit) throws IOException {
        Map<ServerProcess, Integer> offsets = new HashMap<>();
        for (ServerProcess server : cluster.servers()) {
            offsets.put(server, server.log().length());
        }
        cluster.awaitWritable(limit);
        // Unlike the leader's last index, the commit index is never lost in an election.
        long committed = await("a commit index", limit).until(() -> commitIndex(cluster), index -> index > 0);
        for (ServerProcess server : cluster.servers()) {
            await(server.name() + " catching up", limit)
                    .until(() -> number(LAST_INDEX, self(cluster, server)) >= committed);
        }
        return current(cluster, limit, offsets);
    }

    /** Waits for a server that is the leader in its own view and in that of most others. */
    static ServerProcess awaitLeader(Cluster cluster) {
        return current(cluster, ELECTION_LIMIT, Map.of()).leader();
    }

    private static ConditionFactory await(String condition, Duration limit) {
        return Awaitility.await(condition)
                .atMost(limit)
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(IOException.class);
    }

    private static long commitIndex(Cluster cluster) throws IOException {
        ServerProcess leader = cluster.leader().orElse(null);
        return leader == null ? 0 : number(COMMIT_INDEX, self(cluster, leader));
    }

    private static Tenure current(Cluster cluster, Duration limit, Map<ServerProcess, Integer> offsets) {
        return await("a leader", limit)
                .until(() -> find(cluster, offsets), Optional::isPresent)
                .orElseThrow();
    }

    private static Optional<Tenure> find(Cluster cluster, Map<ServerProcess, Integer> offsets) throws IOException {
        ServerProcess leader = cluster.leader().orElse(null);
        if (leader == null) {
            return Optional.empty();
        }
        String self = self(cluster, leader);
        return LEADING.matcher(self).find()
                ? Optional.of(new Tenure(leader, number(TERM, self), offsets))
                : Optional.empty();
    }

    private static String self(Cluster cluster, ServerProcess server) throws IOException {
        try (HttpConnection connection = cluster.connect(server)) {
            return connection.get("/v1/agent/self").body();
        }
    }

    private static long number(Pattern field, String self) throws IOException {
        Matcher number = field.matcher(self);
        if (!number.find()) {
            throw new IOException("no " + field + " in " + self);
        }
        return Long.parseLong(number.group(1));
    }

    boolean isCurrent(Cluster cluster, Duration limit) {
        return equals(current(cluster, limit, logOffsets));
    }

    /** Returns the log line in which a healthy server gave up on this term, and fails if there is none. */
    String requireOtherCause(List<ServerProcess> healthy) {
        return Awaitility.await("a cause for the end of " + leader.name() + "'s term " + term
                        + " among the healthy servers;" + " without one, the faulty follower deposed a healthy leader")
                .atMost(LOG_DELAY)
                .until(() -> cause(logs(healthy), term), Optional::isPresent)
                .orElseThrow();
    }

    private String logs(List<ServerProcess> servers) throws IOException {
        StringBuilder all = new StringBuilder();
        for (ServerProcess server : servers) {
            all.append(server.log().substring(logOffsets.getOrDefault(server, 0)))
                    .append('\n');
        }
        return all.toString();
    }

    private static Optional<String> cause(String log, long term) {
        Pattern inTerm = Pattern.compile("\\bterm=" + term + "\\b");
        return log.lines()
                .filter(line -> CAUSES.stream().anyMatch(line::contains)
                        && inTerm.matcher(line).find())
                .findFirst();
    }
}
