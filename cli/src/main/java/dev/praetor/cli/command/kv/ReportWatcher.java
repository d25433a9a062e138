package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.QueryPacing;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AclFiltering.Listing;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.OptionalRequest;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.terminal.Terminal;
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

/** Reads the reports on a prefix for {@code kv sync -wait}. */
record ReportWatcher(ConsulClient client, ScopedRequests requests, String prefix) {

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2));

    /** Short, so that a frozen agent or server does not use up the whole wait. */
    private static final Duration MAX_QUERY = Duration.ofSeconds(10);

    /** How long a response may take beyond the query's own wait. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    /** The result of one query. It has an error or reports. */
    private record Poll(
            List<InstanceReport> reports, @Unsigned long index, String error) {}

    /** Finds the instances to wait for. Call it before the write, so that nothing is written if it fails. */
    Rollout begin(List<KeyChange> changes, Terminal terminal) throws ClientException {
        AgentResponse response = client.get(target().with("consistent", ""));
        if (response.status() == 404 || response.status() == 501) {
            throw new ClientException("nothing was written: -wait needs instance reports, which "
                    + (response.status() == 404
                            ? "Consul and older Praetor releases lack"
                            : "are not available: " + response.text().strip()));
        }
        Rollout rollout = new Rollout(
                reports(response), changes.stream().map(KeyChange::key).toList());
        AclFiltering filtering = AclFiltering.of(client, response);
        if (filtering == AclFiltering.CERTAIN && rollout.isEmpty()) {
            throw new ClientException(
                    "nothing was written: ACLs hide the instances that -wait would wait for. The token"
                            + " needs service:read on them, and key:read on the prefixes that they follow");
        }
        filtering.report(Listing.CONFIG_REPORTS, terminal);
        return rollout;
    }

    /** Returns once the rollout is decided, at the latest soon after the limit. It retries all errors until then. */
    void await(Rollout rollout, @Unsigned long written, Duration limit) throws InterruptedException {
        long start = System.nanoTime();
        QueryPacing pacing = new QueryPacing(BACKOFF);
        while (!rollout.isDecided()) {
            long sent = System.nanoTime();
            Poll poll = poll(pacing.index(), shorter(limit.minusNanos(sent - start), MAX_QUERY));
            long now = System.nanoTime();
            Duration remaining = limit.minusNanos(now - start);
            rollout.update(poll.reports(), written);
            if (rollout.isDecided()) {
                return;
            }
            if (!remaining.isPositive()) {
                rollout.giveUp(
                        poll.error().isEmpty()
                                ? "no report within " + GoDuration.format(limit)
                                : "the reports could not be read: " + poll.error());
                return;
            }
            Duration delay = poll.error().isEmpty()
                    ? pacing.responded(poll.index(), Duration.ofNanos(now - sent), Duration.ZERO)
                    : pacing.failed(ThreadLocalRandom.current());
            Thread.sleep(shorter(delay, remaining));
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
        return requests.inDatacenter(ConfigReport.PATH).with("prefix", prefix);
    }

    private static List<InstanceReport> reports(AgentResponse response) throws ClientException {
        return response.decode(Codecs.list(InstanceReportCodec.INSTANCE));
    }
}
