package dev.praetor.cli.command;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.time.Timers;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.terminal.EscapingStream;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeInfo;
import dev.praetor.model.catalog.NodeInfoCodec;
import dev.praetor.model.maintenance.AwaitedChecks;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Polls the catalog for {@code maint -disable -wait}. Not thread-safe. */
final class PassingWait {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** An attempt costs the cluster a gossip event, so the pause grows to this. */
    private static final Duration MAX_RETRY_PAUSE = Duration.ofSeconds(3);

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    private final ConsulClient agent;
    private final Target node;
    private final String serviceId;
    private final long start = System.nanoTime();

    /** @param serviceId empty for the whole node */
    PassingWait(ConsulClient agent, Timers timers, String datacenter, String node, String serviceId) {
        this.agent = agent.withTimeout(timers, READ_TIMEOUT);
        this.node = new Target("/v1/internal/ui/node/", node).withIfSet("dc", datacenter);
        this.serviceId = serviceId;
    }

    /** Waits until only the drain keeps the target out of discovery. */
    void untilReady(Duration limit) throws ClientException {
        await(limit, false);
    }

    /** Waits until the catalog shows the end of the drain too. An agent reports success even if it cannot sync. */
    void untilPassing(Duration limit) throws ClientException {
        await(Collections.max(List.of(limit, elapsed().plus(READ_TIMEOUT))), true);
    }

    private void await(Duration limit, boolean undrained) throws ClientException {
        while (true) {
            String obstacle = obstacle(undrained);
            if (obstacle == null) {
                return;
            }
            if (elapsed().compareTo(limit) >= 0) {
                throw new ClientException("not passing after " + GoDuration.format(limit.truncatedTo(ChronoUnit.MILLIS))
                        + ": " + obstacle);
            }
            sleep(POLL_INTERVAL);
        }
    }

    /** Pauses after a refused attempt to end the drain. Returns false if no time is left for another. */
    boolean pauseBeforeRetry(Duration limit) throws ClientException {
        Duration left = limit.minus(elapsed());
        if (left.isPositive()) {
            sleep(Collections.min(
                    List.of(left, MAX_RETRY_PAUSE, elapsed().dividedBy(4).plus(POLL_INTERVAL))));
        }
        return left.isPositive();
    }

    private static void sleep(Duration pause) throws ClientException {
        try {
            Thread.sleep(pause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClientException("interrupted");
        }
    }

    /** Throws only for a problem that waiting cannot solve. An outage, such as an election, is an obstacle. */
    private @Nullable String obstacle(boolean undrained) throws ClientException {
        AgentResponse response;
        try {
            response = agent.get(node);
        } catch (ClientException unreachable) {
            return unreachable.getMessage();
        }
        if (response.status() >= 500 || response.status() == 429) {
            return response.text().strip();
        }
        if (response.status() == 404) {
            throw new ClientException("the node is not in the catalog, or the token lacks node:read on it");
        }
        NodeInfo found = response.decode(NodeInfoCodec.INSTANCE);
        if (serviceId.isEmpty()) {
            if (AclFiltering.of(agent, response) != AclFiltering.NONE) {
                throw new ClientException("waiting for a node requires service:read on all of its services");
            }
        } else if (Lists.orEmpty(found.services()).stream()
                .noneMatch(service -> service.id().equalsIgnoreCase(serviceId))) {
            return "the catalog has no instance " + GoQuote.quote(serviceId)
                    + " on the node, or the token cannot read it";
        }
        List<HealthCheck> checks = Lists.orEmpty(found.checks());
        return undrained
                        && checks.stream()
                                .anyMatch(check -> check.isMaintenance()
                                        && check.serviceId().equalsIgnoreCase(serviceId))
                ? "the catalog still shows the drain"
                : AwaitedChecks.toPass(checks, serviceId).stream()
                        .filter(check -> !check.isPassing())
                        .findFirst()
                        .map(PassingWait::describe)
                        .orElse(null);
    }

    private static String describe(HealthCheck check) {
        return EscapingStream.oneLine("check " + GoQuote.quote(check.checkId()) + " is " + check.status()
                + (check.output().isBlank() ? "" : ": " + check.output().strip()));
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - start);
    }
}
