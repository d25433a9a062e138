package dev.praetor.server.raft;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Timers;
import dev.praetor.rpc.ServerAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bootstraps a cluster once the expected number of servers have found each other. It first asks each server whether it
 * already has peers, so that a server that lost its data rejoins its cluster instead of starting a second one.
 *
 * <p>State is owned by the given executor, which runs one task at a time.
 */
final class BootstrapExpect {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");
    private static final int ATTEMPTS = 6;
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(64));

    /** The Raft log to bootstrap. */
    interface Log {

        /** Returns whether the log has never held an entry and so can be bootstrapped. */
        boolean isEmpty();

        /** Bootstraps the log with these servers as voters. Does nothing unless it is empty. */
        void bootstrap(List<ExpectedServers.Candidate> servers);
    }

    /** Queries a server for its Raft peers ({@code Status.Peers}). */
    @FunctionalInterface
    interface PeersQuery {

        Reply<List<String>> peers(ServerAddress server);
    }

    private final ExpectedServers rule;
    private final String self;
    private final Supplier<List<ExpectedServers.Candidate>> servers;
    private final Log log;
    private final PeersQuery query;
    private final Timers timers;
    private final Executor executor;
    private boolean finished;
    private boolean querying;
    private String lastConflict = "";

    /**
     * Does nothing until {@link #check} is called.
     *
     * @param self this server's node ID
     * @param servers the live servers in the LAN pool, including this one
     * @param executor runs one task at a time
     */
    BootstrapExpect(
            ExpectedServers rule,
            String self,
            Supplier<List<ExpectedServers.Candidate>> servers,
            Log log,
            PeersQuery query,
            Timers timers,
            Executor executor) {
        this.rule = rule;
        this.self = self;
        this.servers = servers;
        this.log = log;
        this.query = query;
        this.timers = timers;
        this.executor = executor;
    }

    /** Checks whether the expected servers are present. Called whenever a server joins. Thread-safe. */
    void check() {
        executor.execute(this::decide);
    }

    private void decide() {
        if (finished || querying) {
            return;
        }
        if (!log.isEmpty()) {
            finished = true;
            return;
        }
        switch (rule.decide(servers.get())) {
            case ExpectedServers.Wait wait -> lastConflict = "";
            case ExpectedServers.Conflict(String reason) -> {
                if (!reason.equals(lastConflict)) {
                    LOG.error(reason);
                }
                lastConflict = reason;
            }
            case ExpectedServers.Never(String reason) -> {
                LOG.error(reason);
                finished = true;
            }
            case ExpectedServers.Ready(List<ExpectedServers.Candidate> found) -> {
                querying = true;
                queryPeers(found, 0, 0);
            }
        }
    }

    private void queryPeers(List<ExpectedServers.Candidate> found, int next, int attempt) {
        if (next == found.size()) {
            bootstrap(found);
            return;
        }
        ExpectedServers.Candidate server = found.get(next);
        if (server.id().equals(self)) {
            queryPeers(found, next + 1, 0);
            return;
        }
        peersOf(server).whenDone(outcome -> executor.execute(() -> onResponse(found, next, attempt, outcome)));
    }

    /** An exception counts as a failed attempt, so that the server is asked again. */
    private Reply<List<String>> peersOf(ExpectedServers.Candidate server) {
        try {
            return query.peers(server.address());
        } catch (RuntimeException failure) {
            Tasks.failed("bootstrap_expect", failure);
            return Reply.failed(failure);
        }
    }

    private void onResponse(
            List<ExpectedServers.Candidate> found, int next, int attempt, Outcome<List<String>> outcome) {
        ExpectedServers.Candidate server = found.get(next);
        switch (outcome) {
            case Outcome.Success<List<String>>(@Nullable List<String> peers) -> {
                if (peers == null || peers.isEmpty()) {
                    queryPeers(found, next + 1, 0);
                    return;
                }
                LOG.atInfo()
                        .addKeyValue("server", server.address().nodeName())
                        .log("Existing Raft peers reported by server, disabling bootstrap mode");
                finished = true;
            }
            case Outcome.Failure<List<String>>(Throwable cause) -> retry(found, next, attempt, server, cause);
        }
    }

    private void retry(
            List<ExpectedServers.Candidate> found,
            int next,
            int attempt,
            ExpectedServers.Candidate server,
            Throwable cause) {
        if (attempt + 1 == ATTEMPTS) {
            // Check again when the next server joins, or after a delay.
            querying = false;
            timers.schedule(BACKOFF.max(), this::check);
            return;
        }
        Duration delay = BACKOFF.exact(attempt + 1L);
        LOG.atError()
                .addKeyValue("server", server.address().nodeName())
                .addKeyValue("retry_interval", delay.toSeconds() + "s")
                .addKeyValue("error", cause.getMessage())
                .log("Failed to confirm peer status for server (will retry).");
        timers.schedule(delay, () -> executor.execute(() -> queryPeers(found, next, attempt + 1)));
    }

    private void bootstrap(List<ExpectedServers.Candidate> found) {
        finished = true;
        LOG.atInfo()
                .addKeyValue(
                        "peers",
                        String.join(
                                ",",
                                found.stream()
                                        .map(server -> server.address().hostAndPort())
                                        .toList()))
                .log("Found expected number of peers, attempting bootstrap...");
        log.bootstrap(found);
    }
}
