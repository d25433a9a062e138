package dev.praetor.server.autopilot;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.server.autopilot.StatsSource.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls servers for their Raft stats, concurrently and one round at a time. A round ends when every server has
 * responded or timed out. Owned by the leader's executor, which runs one task at a time.
 */
final class StatsPoller {

    private static final Logger LOG = LoggerFactory.getLogger("agent");
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final StatsSource source;
    private final Executor executor;
    private final Round round;
    private final Map<String, ServerStats> stats = new HashMap<>();
    private final Map<String, List<String>> missingFeatures = new HashMap<>();
    /** The IDs of servers that did not respond to the last poll. */
    private final Set<String> unresponsive = new HashSet<>();

    private List<Runnable> waiting = new ArrayList<>();
    private int pending;

    /** The callbacks for each round. */
    interface Round {

        /** Called when a round starts. Returns the servers to poll. */
        List<KnownServer> begin();

        /** Called when the round ends. */
        void end();
    }

    StatsPoller(StatsSource source, Executor executor, Round round) {
        this.source = source;
        this.executor = executor;
        this.round = round;
    }

    /** Polls all servers and runs {@code callback} after a round that started after this call. */
    void poll(Runnable callback) {
        waiting.add(callback);
        if (pending == 0) {
            begin();
        }
    }

    private void begin() {
        List<Runnable> callbacks = waiting;
        waiting = new ArrayList<>();
        List<KnownServer> servers = new ArrayList<>();
        Tasks.run("autopilot", () -> servers.addAll(round.begin()));
        pending = servers.size();
        if (servers.isEmpty()) {
            end(callbacks);
            return;
        }
        for (KnownServer server : servers) {
            fetch(server)
                    .whenDone(outcome -> executor.execute(() -> {
                        Tasks.run("autopilot", () -> record(server, outcome));
                        pending--;
                        if (pending == 0) {
                            end(callbacks);
                        }
                    }));
        }
    }

    private Reply<Report> fetch(KnownServer server) {
        try {
            return source.fetch(server, TIMEOUT);
        } catch (RuntimeException failure) {
            Tasks.failed("autopilot", failure);
            return Reply.failed(failure);
        }
    }

    private void end(List<Runnable> callbacks) {
        Tasks.run("autopilot", round::end);
        callbacks.forEach(callback -> Tasks.run("autopilot", callback));
        if (pending == 0 && !waiting.isEmpty()) {
            begin();
        }
    }

    private void record(KnownServer server, Outcome<Report> outcome) {
        switch (outcome) {
            case Outcome.Success<Report>(Report report) -> {
                stats.put(server.id(), report.stats());
                recordMissingFeatures(server, report.missingFeatures());
                unresponsive.remove(server.id());
            }
            case Outcome.Failure<Report>(Throwable cause) -> {
                if (unresponsive.add(server.id())) {
                    LOG.atWarn()
                            .addKeyValue("server", server.name())
                            .addKeyValue("error", String.valueOf(cause.getMessage()))
                            .log("error getting server health from server");
                }
            }
        }
    }

    private void recordMissingFeatures(KnownServer server, List<String> missing) {
        List<String> previous = missingFeatures.put(server.id(), missing);
        if (!missing.isEmpty() && !missing.equals(previous)) {
            LOG.atError()
                    .addKeyValue("server", server.name())
                    .addKeyValue("features", String.join(",", missing))
                    .log("server does not support features that the cluster uses; upgrade it");
        }
    }

    /** Records the local server's stats. */
    void recordLocal(String id, ServerStats local) {
        stats.put(id, local);
    }

    /** Returns the features in use that each server lacked when it last responded, by ID. */
    Map<String, List<String>> missingFeatures() {
        return missingFeatures;
    }

    /** Returns the latest stats from each server, by ID. */
    Map<String, ServerStats> stats() {
        return stats;
    }

    /** Returns the IDs of servers that did not respond in the last round. */
    Set<String> unresponsive() {
        return unresponsive;
    }

    /** Drops the state of all other servers. */
    void retain(Collection<String> ids) {
        stats.keySet().retainAll(ids);
        missingFeatures.keySet().retainAll(ids);
        unresponsive.retainAll(ids);
    }
}
