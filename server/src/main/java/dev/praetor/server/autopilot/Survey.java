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
 * Asks servers how far their logs are, all at the same time and one round after the other. A round ends when all have answered or their time
 * is up. Owned by the leader's executor, which runs one task at a time.
 */
final class Survey {

    private static final Logger AGENT = LoggerFactory.getLogger("agent");
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final StatsSource source;
    private final Executor executor;
    private final Round round;
    private final Map<String, ServerStats> stats = new HashMap<>();
    /** The IDs of those that did not answer when they were asked last. */
    private final Set<String> silent = new HashSet<>();

    private List<Runnable> waiting = new ArrayList<>();
    private int missing;

    /** What belongs to each round. */
    interface Round {

        /** A round begins: the servers to ask. */
        List<KnownServer> begin();

        /** It is over. */
        void end();
    }

    Survey(StatsSource source, Executor executor, Round round) {
        this.source = source;
        this.executor = executor;
        this.round = round;
    }

    /** Asks all servers. What they say is known when {@code seen} runs: it was asked for after this call. */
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
                        Tasks.run("autopilot", () -> told(server, outcome));
                        missing--;
                        if (missing == 0) {
                            end(served);
                        }
                    }));
        }
    }

    private Reply<RaftStats> statsOf(KnownServer server) {
        try {
            return source.ask(server, PATIENCE);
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

    private void told(KnownServer server, Outcome<RaftStats> outcome) {
        switch (outcome) {
            case Outcome.Success<RaftStats>(RaftStats told) -> {
                stats.put(server.id(), ServerStats.of(told));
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

    /** What this server knows of itself. */
    void own(String id, ServerStats known) {
        stats.put(id, known);
    }

    /** What each server said last, by ID. */
    Map<String, ServerStats> stats() {
        return stats;
    }

    /** The IDs of those that did not answer in the last round. */
    Set<String> silent() {
        return silent;
    }

    /** Forgets all other servers. */
    void retain(Collection<String> ids) {
        stats.keySet().retainAll(ids);
        silent.retainAll(ids);
    }
}
