package dev.praetor.server.autopilot;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.model.operator.RaftStats;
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

    private static final Logger AGENT = LoggerFactory.getLogger("agent");
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final StatsSource source;
    private final Executor executor;
    private final Round round;
    private final Map<String, ServerStats> stats = new HashMap<>();
    /** The IDs of servers that did not respond to the last poll. */
    private final Set<String> silent = new HashSet<>();

    private List<Runnable> waiting = new ArrayList<>();
    private int missing;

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

    /** Polls all servers and runs {@code seen} after a round that started after this call. */
    void ask(Runnable seen) {
        waiting.add(seen);
        if (missing == 0) {
            begin();
        }
    }

    private void begin() {
        List<Runnable> served = waiting;
        waiting = new ArrayList<>();
        List<KnownServer> servers = new ArrayList<>();
        Tasks.run("autopilot", () -> servers.addAll(round.begin()));
        missing = servers.size();
        if (servers.isEmpty()) {
            end(served);
            return;
        }
        for (KnownServer server : servers) {
            statsOf(server)
                    .whenDone(outcome -> executor.execute(() -> {
                        Tasks.run("autopilot", () -> reported(server, outcome));
                        missing--;
                        if (missing == 0) {
                            end(served);
                        }
                    }));
        }
    }

    private Reply<RaftStats> statsOf(KnownServer server) {
        try {
            return source.ask(server, TIMEOUT);
        } catch (RuntimeException failure) {
            Tasks.failed("autopilot", failure);
            return Reply.failed(failure);
        }
    }

    private void end(List<Runnable> served) {
        Tasks.run("autopilot", round::end);
        served.forEach(seen -> Tasks.run("autopilot", seen));
        if (missing == 0 && !waiting.isEmpty()) {
            begin();
        }
    }

    private void reported(KnownServer server, Outcome<RaftStats> outcome) {
        switch (outcome) {
            case Outcome.Success<RaftStats>(RaftStats reported) -> {
                stats.put(server.id(), ServerStats.of(reported));
                silent.remove(server.id());
            }
            case Outcome.Failure<RaftStats>(Throwable cause) -> {
                if (silent.add(server.id())) {
                    AGENT.atWarn()
                            .addKeyValue("server", server.name())
                            .addKeyValue("error", String.valueOf(cause.getMessage()))
                            .log("error getting server health from server");
                }
            }
        }
    }

    /** Records this server's own stats. */
    void own(String id, ServerStats known) {
        stats.put(id, known);
    }

    /** Returns the latest stats from each server, by ID. */
    Map<String, ServerStats> stats() {
        return stats;
    }

    /** Returns the IDs of servers that did not respond in the last round. */
    Set<String> silent() {
        return silent;
    }

    /** Drops the state of all other servers. */
    void retain(Collection<String> ids) {
        stats.keySet().retainAll(ids);
        silent.retainAll(ids);
    }
}
