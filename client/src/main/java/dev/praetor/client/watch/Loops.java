package dev.praetor.client.watch;

import dev.praetor.client.EndedException;
import dev.praetor.client.http.Agents;
import dev.praetor.client.http.Answer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A client's watch loops, one per distinct query. Thread-safe; its state is confined to the client thread. */
public final class Loops implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger("dev.praetor.client");

    private static final Duration MAX_BACKOFF = Duration.ofSeconds(20);

    /** The number of watches that triggers a warning. By default an agent allows 200 connections per client address. */
    private static final int WARNING_THRESHOLD = 100;

    private final Agents agents;
    private final LastKnown lastKnown;
    private final RandomGenerator random;
    private final Map<Question, Loop> loops = new HashMap<>();

    public Loops(Agents agents, LastKnown lastKnown, RandomGenerator random) {
        this.agents = agents;
        this.lastKnown = lastKnown;
        this.random = random;
    }

    /** One listener's subscription to a query. */
    public final class Following implements AutoCloseable {

        private final Question question;
        private final Follower follower;
        private volatile @Nullable Loop loop;

        private Following(Question question, Follower follower) {
            this.question = question;
            this.follower = follower;
        }

        private void begin() {
            Loop found = loops.computeIfAbsent(question, Loops.this::start);
            loop = found;
            found.add(follower);
        }

        /** Returns how long the query has been failing, or zero if it is not. */
        public Duration silence() {
            Loop known = loop;
            return known == null ? Duration.ZERO : known.silence();
        }

        /** Unsubscribes, and stops the loop if this was its last listener. */
        @Override
        public void close() {
            agents.thread().execute(() -> {
                Loop known = loop;
                if (known != null && !known.remove(follower)) {
                    known.stop();
                    if (loops.remove(question, known)) {
                        lastKnown.end(question);
                    }
                }
            });
        }
    }

    /** Subscribes a listener to a query, starting a loop if necessary. */
    public Following follow(Question question, Follower follower) {
        Following following = new Following(question, follower);
        agents.thread().execute(following::begin);
        return following;
    }

    /** Stops all loops and notifies their listeners. */
    @Override
    public void close() {
        agents.thread().execute(() -> {
            EndedException closed = new EndedException("The client is closed.");
            List.copyOf(loops.values()).forEach(loop -> loop.end(closed));
            loops.clear();
        });
    }

    private Loop start(Question question) {
        Loop loop = new Loop(agents, question, new Pace(MAX_BACKOFF, random), lastKnown::keep);
        Answer earlier = lastKnown.begin(question);
        if (earlier != null) {
            agents.thread().after(agents.limit(), () -> loop.recall(earlier));
        }
        if (loops.size() + 1 == WARNING_THRESHOLD) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    WARNING_THRESHOLD
                            + " watches each use a connection, and an agent allows 200 per client address. Watch a"
                            + " prefix with watchAll.");
        }
        loop.ask();
        return loop;
    }
}
