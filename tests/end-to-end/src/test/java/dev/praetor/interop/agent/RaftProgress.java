package dev.praetor.interop.agent;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/** Waits for replication. A stale read does not show it, because a server that is catching up forwards the read. */
public final class RaftProgress {

    private RaftProgress() {}

    /** Waits until a server has applied the entries that are now in another server's log. */
    public static void awaitApplied(TestAgent server, TestAgent other) {
        awaitApplied(
                () -> server.get("/v1/agent/self").body(),
                other.get("/v1/agent/self").body());
    }

    /** Takes the responses of {@code /v1/agent/self} instead of the servers. */
    public static void awaitApplied(Callable<String> server, String other) {
        long last = stat(other, "last_log_index");
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> stat(server.call(), "applied_index") >= last);
    }

    /** Returns a Raft statistic from a response of {@code /v1/agent/self}. */
    public static long stat(String self, String name) {
        return Long.parseLong(Pattern.compile("\"" + name + "\": ?\"(\\d+)")
                .matcher(self)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    }
}
