package dev.praetor.cli.command.kv;

import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.QueryPacing;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.OptionalRequest;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.report.InstanceReportCodec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** Reads the reports on a prefix for {@code kv sync -wait}. */
record ReportWatcher(ConsulClient client, ScopedRequests requests, String prefix) {

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2));

    /** Short, so that a frozen agent or server does not use up the whole wait. */
    private static final Duration MAX_QUERY = Duration.ofSeconds(10);

    /** How long a response may take beyond the query's own wait. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    /** Every write to a busy key under the prefix ends a query. */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(50);

    /** The result of one query. It has an error or reports. */
    private record Poll(
            List<InstanceReport> reports, @Unsigned long index, String error) {}

    /** @param unsupported why the cluster has no reports, or empty */
    record Reading(List<InstanceReport> reports, AclFiltering filtering, String unsupported) {}

    Reading read() throws ClientException {
        AgentResponse response = client.get(target());
        return switch (response.status()) {
            case 404 -> unsupported("Consul lacks");
            case 501 -> unsupported("are not available: " + response.text().strip());
            default -> new Reading(reports(response), AclFiltering.of(client, response), "");
        };
    }

    /** Returns the reports and a row for each instance of their services that has none, or nothing after an error. */
    Optional<List<InstanceReport>> readWithUnreported() {
        return OptionalRequest.send(GRACE, () -> Optional.of(reports(client.get(target().with("unreported", "")))));
    }

    private static Reading unsupported(String cause) {
        return new Reading(List.of(), AclFiltering.NONE, "-wait needs instance reports, which " + cause);
    }

    /**
     * Returns once a judgment is decided, and retries all errors until then.
     *
     * @param progress receives the elapsed time after each query that leaves it undecided
     */
    void await(Judgment judgment, Consumer<Duration> progress) throws InterruptedException {
        long start = System.nanoTime();
        QueryPacing pacing = new QueryPacing(BACKOFF);
        while (true) {
            long sent = System.nanoTime();
            Poll poll = poll(pacing.index(), shorter(judgment.deadline().minusNanos(sent - start), MAX_QUERY));
            long now = System.nanoTime();
            Duration elapsed = Duration.ofNanos(now - start);
            Duration delay;
            if (poll.error().isEmpty()) {
                judgment.update(poll.reports(), elapsed);
                delay = shorter(
                        pacing.responded(poll.index(), Duration.ofNanos(now - sent), MIN_INTERVAL),
                        judgment.deadline().minus(elapsed));
            } else {
                judgment.unreadable(poll.error(), elapsed);
                delay = pacing.failed(ThreadLocalRandom.current());
            }
            if (judgment.isDecided()) {
                return;
            }
            progress.accept(elapsed);
            Thread.sleep(delay);
        }
    }

    private static Duration shorter(Duration first, Duration second) {
        return Collections.min(List.of(first, second));
    }

    private Poll poll(@Unsigned long index, Duration wait) {
        Target target =
                target().with("index", Long.toUnsignedString(index)).with("wait", Math.max(1, wait.toMillis()) + "ms");
        return OptionalRequest.send(MAX_QUERY.plus(GRACE), () -> {
                    try {
                        AgentResponse response = client.get(target);
                        return Optional.of(new Poll(reports(response), StoredKeys.indexOf(response), ""));
                    } catch (ClientException e) {
                        return Optional.of(new Poll(List.of(), 0, String.valueOf(e.getMessage())));
                    }
                })
                .orElseGet(() -> new Poll(List.of(), 0, "the agent sent no valid response"));
    }

    private Target target() {
        return requests.inDatacenter(ConfigReport.PATH)
                .with("prefix", prefix)
                .with("redacted", "")
                .with("consistent", "");
    }

    private static List<InstanceReport> reports(AgentResponse response) throws ClientException {
        return response.decode(Codecs.list(InstanceReportCodec.INSTANCE));
    }
}
