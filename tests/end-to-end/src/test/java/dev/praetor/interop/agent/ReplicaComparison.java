package dev.praetor.interop.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.model.replicas.ReplicaReport;
import dev.praetor.model.replicas.ReplicaReportCodec;
import dev.praetor.model.replicas.ReplicaResult;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/** Checks that servers have the same state, and that no repair made it so. */
public final class ReplicaComparison {
    public static final String PATH = "/v1/praetor/replicas";
    public static final Duration LIMIT = Duration.ofMinutes(3);

    private ReplicaComparison() {}

    /**
     * Compares until exactly the named servers agree, because an election or a lagging server leaves a comparison
     * incomplete. A difference fails at once.
     *
     * @param compare sends a PUT to {@link #PATH}, and returns the response body
     */
    public static void requireAgreement(Callable<String> compare, List<String> servers) {
        ReplicaReport report = decode(await("a comparison of " + servers)
                .atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(compare, body -> body.startsWith("{") && isFinal(decode(body), servers)));
        assertThat(differs(report)).as("a difference in %s", report).isFalse();
        assertThat(report.status())
                .as("%s", report)
                .isEqualTo(report.servers().size() == servers.size() ? ReplicaReport.EQUAL : ReplicaReport.INCOMPLETE);
        System.err.println("replicas at index " + report.index() + ": " + report.status() + ", agreeing: " + servers);
    }

    /** Fails if a server has set its Raft files aside, which would hide a difference from the comparison. */
    public static void requireNoRepair(Path dataDirectory) {
        assertThat(dataDirectory.resolve("consensus")).isDirectoryNotContaining("glob:**/damaged-*");
    }

    private static boolean isFinal(ReplicaReport report, List<String> servers) {
        return differs(report)
                || report.servers().stream()
                        .filter(server -> server.is(ReplicaResult.AGREES))
                        .map(ReplicaResult::node)
                        .collect(Collectors.toSet())
                        .equals(Set.copyOf(servers));
    }

    private static boolean differs(ReplicaReport report) {
        return report.status().equals(ReplicaReport.DIFFERENT)
                || !report.differences().isEmpty();
    }

    private static ReplicaReport decode(String body) {
        return JsonReader.decodeWhole(
                body.getBytes(StandardCharsets.UTF_8), ReplicaReportCodec.INSTANCE, JsonMode.STRICT);
    }
}
