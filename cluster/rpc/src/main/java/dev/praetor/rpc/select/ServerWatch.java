package dev.praetor.rpc.select;

import dev.praetor.rpc.ServerAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to probe one server, and when to leave it. The package's design note explains the states. Pure, and owned by
 * the caller's thread. Times are nanoseconds from any origin in the past. Call {@link #advance} after every other method.
 */
final class ServerWatch {

    static final long NEVER = Long.MAX_VALUE;

    /** How long a server that responds may be without a leader before the others are probed. */
    private static final Duration ELECTION = Duration.ofMillis(2500);

    /** How long a search waits for one server before it also probes the next. */
    static final Duration STAGGER = Duration.ofMillis(200);

    /** How long a search waits after its last probe. */
    private static final Duration LAST_WAIT = Duration.ofMillis(700);

    /**
     * How long calls that cannot move wait for a silent server. One that responds gets twice as long, because it usually
     * rejects them after its hold timeout, and they can then be retried.
     */
    static final Duration GONE = Duration.ofSeconds(7);

    /** Responses do not show that a server lags, so a full probe is due after this many routine intervals. */
    private static final int INTERVALS_PER_FULL_PROBE = 10;

    private static final String PROBE_DUE = "a routine probe is due";

    enum State {
        TRUSTED,
        PROBING,
        SEARCHING,
        LEAVING,
        DISTRUSTED
    }

    /** What the watch asks for. No method may call the watch back before it returns. */
    interface Actions {

        /**
         * Probes the watched server. A probe that is not {@code full} only asks whether it knows a leader.
         *
         * @return false if no probe can reach the server
         */
        boolean probeOwn(Round round, boolean full);

        /** Returns the other servers, in the order in which to probe them. */
        List<ServerAddress> candidates();

        void probe(ServerAddress candidate, Round round);

        /** Moves the waiting calls. If the server is {@code gone}, those that cannot move fail. */
        void leaveFor(ServerAddress better, boolean gone);

        /** Reports that a server has responded in this round, or that the round has ended without a response. */
        void reached(boolean any);

        /** Reports that every probe has failed, or else that the servers have been {@code silent} for {@link #GONE}. */
        void down(boolean silent);

        /** Reports that servers respond, but that none has been usable for {@link #GONE}. */
        void leaderless();

        /** Reports a transition. It is {@code routine} if it starts or ends a probe of an unsuspected server. */
        void changed(State from, State to, String reason, boolean routine);
    }

    /**
     * The watched server's calls.
     *
     * @param any whether any call waits
     * @param oldestPrompt when the oldest call that should return promptly was sent
     * @param provenAt when a response last came from the leader through this server
     */
    record Calls(boolean any, OptionalLong oldestPrompt, long provenAt) {}

    /** One comparison of the watched server with the others, from {@code PROBING} to the end of the pause. */
    static final class Round {
        private final long start;
        private final Queue<ServerAddress> candidates = new ArrayDeque<>();

        /** Delays the end of {@code PROBING} in a large datacenter. */
        private long earliestSearch;

        private long lastProbeAt;
        private int openProbes = 1;
        private Condition own = Condition.SILENT;
        private Condition best = Condition.SILENT;
        private @Nullable ServerAddress bestServer;

        private Round(long now) {
            start = now;
            lastProbeAt = now;
        }
    }

    private final Pacing pacing;
    private final Actions actions;

    private State state = State.TRUSTED;
    private String enteredFor = "";
    private long trustedAt;
    private long fullProbeAt;
    private boolean lags;
    private int failedRounds;
    private long suspectedAt;

    /** The end of the current state, except {@code TRUSTED}. */
    private long dueAt;

    private Round round = new Round(0);

    ServerWatch(Pacing pacing, Actions actions, long now) {
        this.pacing = pacing;
        this.actions = actions;
        trustedAt = now;
        fullProbeAt = now;
    }

    State state() {
        return state;
    }

    private void enter(State next, String reason) {
        boolean routine = (next == State.TRUSTED ? enteredFor : reason).equals(PROBE_DUE);
        actions.changed(state, next, reason, routine);
        state = next;
        enteredFor = reason;
    }

    /** Takes the steps that are due, and returns the time of the next. */
    long advance(Calls calls, long now) {
        while (true) {
            long next = switch (state) {
                case TRUSTED -> calls.any() ? Math.min(slowAt(calls, now), routineAt(calls)) : NEVER;
                case DISTRUSTED -> calls.any() ? dueAt : NEVER;
                case PROBING -> Math.max(dueAt, round.earliestSearch);
                case SEARCHING, LEAVING -> dueAt;
            };
            if (next > now) {
                return next;
            }
            switch (state) {
                case TRUSTED -> probeTrusted(calls, now);
                case DISTRUSTED -> startRound("the pause has ended", true, 2 * pacing.timeout(now), now);
                case PROBING -> startSearch(now);
                case SEARCHING -> probeNext(now);
                case LEAVING -> leave(calls, now);
            }
        }
    }

    private long slowAt(Calls calls, long now) {
        if (calls.oldestPrompt().isEmpty()) {
            return NEVER;
        }
        long since = Math.max(calls.oldestPrompt().getAsLong(), Math.max(trustedAt, calls.provenAt()));
        // A call that is merely expensive must not cause a constant stream of probes.
        long pause = Math.min((since - calls.oldestPrompt().getAsLong()) / 4, ELECTION.toNanos());
        return since + Math.max(pacing.timeout(now), pause);
    }

    private long routineAt(Calls calls) {
        return Math.min(Math.max(trustedAt, calls.provenAt()) + pacing.probeInterval(), fullProbeDueAt());
    }

    private long fullProbeDueAt() {
        return Math.max(fullProbeAt + INTERVALS_PER_FULL_PROBE * pacing.probeInterval(), trustedAt + 1);
    }

    /** A slow call has already waited for one timeout, so the silence lasts for two either way. */
    private void probeTrusted(Calls calls, long now) {
        boolean slow = slowAt(calls, now) <= now;
        startRound(
                slow ? "a call is slow" : PROBE_DUE,
                slow || fullProbeDueAt() <= now,
                (slow ? 1 : 2) * pacing.timeout(now),
                now);
    }

    /** Records that a call got no response or found no leader. */
    void callFailed(long now) {
        if (state == State.TRUSTED || (state == State.DISTRUSTED && dueAt <= now)) {
            startRound("a call has failed", true, 2 * pacing.timeout(now), now);
        }
    }

    /** Records that a call could not connect. A probe would fail too, so the server's earlier responses no longer count. */
    void dialFailed(long now) {
        if (state == State.TRUSTED || round.own == Condition.SILENT) {
            return;
        }
        round.own = Condition.SILENT;
        if (state == State.PROBING) {
            stopWaitingForOwn(now);
        } else if (round.best.isBetterThan(round.own)) {
            startLeaving(now);
        }
    }

    private void stopWaitingForOwn(long now) {
        dueAt = now;
        round.earliestSearch = Math.min(round.earliestSearch, now + pacing.crashDelay());
    }

    private void startLeaving(long now) {
        if (state != State.LEAVING) {
            enter(State.LEAVING, "another server is better");
        }
        // After an election, all servers become usable at about the same time.
        dueAt = round.own == Condition.SILENT ? now : now + pacing.timeout(now) + pacing.jitter();
    }

    /** Makes sure that {@link Actions#reached} is called soon. */
    void check(long now) {
        if (state == State.TRUSTED || state == State.DISTRUSTED) {
            startRound("checking whether any server responds", true, pacing.timeout(now), now);
        } else if (anyResponded()) {
            actions.reached(true);
            return;
        }
        round.earliestSearch = 0;
    }

    private void startRound(String reason, boolean full, long timeout, long now) {
        // Nothing is known about a server that has long had no calls.
        suspectedAt = state == State.TRUSTED || now - dueAt > GONE.toNanos() ? now : suspectedAt;
        fullProbeAt = full ? now : fullProbeAt;
        Condition last = state == State.TRUSTED ? Condition.RESPONDS : round.own;
        enter(State.PROBING, reason);
        round = new Round(now);
        dueAt = now + timeout + pacing.jitter();
        long delay = pacing.searchDelay();
        round.earliestSearch = delay == 0 ? 0 : dueAt + delay;
        if (!actions.probeOwn(round, full)) {
            // If it counted as silent, calls would move from one leaderless server to the next, and never fail.
            round.own = last;
        }
    }

    private void startSearch(long now) {
        enter(State.SEARCHING, round.own == Condition.SILENT ? "it does not respond" : "it has no leader or lags");
        round.candidates.addAll(actions.candidates());
        dueAt = round.candidates.isEmpty() ? searchEnd(now) : now;
    }

    private long searchEnd(long now) {
        return round.openProbes == 0 ? now : round.lastProbeAt + pacing.scaled(LAST_WAIT);
    }

    private void probeNext(long now) {
        ServerAddress candidate = round.candidates.poll();
        if (candidate == null) {
            actions.reached(anyResponded());
            boolean lasts = failedRounds > 0 && now - suspectedAt >= GONE.toNanos();
            if (!anyResponded() && (round.openProbes == 0 || lasts)) {
                actions.down(round.openProbes > 0);
            } else if (lasts) {
                actions.leaderless();
            }
            distrust(anyResponded() ? "no server is better" : "no server responds", now);
            return;
        }
        round.openProbes++;
        round.lastProbeAt = now;
        dueAt = round.candidates.isEmpty() ? searchEnd(now) : now + pacing.scaled(STAGGER);
        actions.probe(candidate, round);
    }

    private boolean anyResponded() {
        return round.own != Condition.SILENT || round.best != Condition.SILENT;
    }

    private void leave(Calls calls, long now) {
        if (round.bestServer != null && round.best.isBetterThan(round.own)) {
            long since = Math.max(suspectedAt, calls.oldestPrompt().orElse(now));
            actions.leaveFor(round.bestServer, now - since >= GONE.toNanos() * (round.own == Condition.SILENT ? 1 : 2));
        }
        distrust("its last chance has passed", now);
    }

    private void distrust(String reason, long now) {
        enter(State.DISTRUSTED, reason);
        dueAt = now + pacing.pauseAfter(++failedRounds);
    }

    /** Records whether the watched server reports that its state is behind the leader's. */
    void lags(boolean lagging) {
        lags = lagging;
    }

    /** Records a response of the watched server, to a probe or to any call. */
    void ownResponded(Condition shown, long now) {
        if (state == State.TRUSTED) {
            return;
        }
        actions.reached(true);
        if (shown == Condition.USABLE && !lags) {
            enter(State.TRUSTED, "it is in contact with the leader");
            trustedAt = now;
            failedRounds = 0;
        } else if (round.own == Condition.SILENT) {
            round.own = Condition.RESPONDS;
            if (state == State.PROBING) {
                dueAt = Math.max(dueAt, round.start + ELECTION.toNanos() + pacing.jitter());
            }
        }
    }

    /** Records a candidate's response. It still counts during the pause after its round, since a dial may be slow. */
    void otherResponded(ServerAddress candidate, Condition shown, Round probeRound, long now) {
        if (shown == Condition.RESPONDS && round.own == Condition.SILENT) {
            // Even if its own round has ended, the connection is now open, so a delay would save no handshake.
            round.earliestSearch = 0;
        }
        if (!probeRound.equals(round) || state == State.TRUSTED || !shown.isBetterThan(round.best)) {
            return;
        }
        actions.reached(true);
        round.best = shown;
        round.bestServer = candidate;
        if (round.best.isBetterThan(round.own) && state != State.LEAVING) {
            startLeaving(now);
        }
    }

    /** Records that a probe has ended without any response, as when its connection is refused. */
    void probeFailed(Round probeRound, long now) {
        if (!probeRound.equals(round)) {
            return;
        }
        round.openProbes--;
        if (state == State.PROBING && round.own == Condition.SILENT) {
            stopWaitingForOwn(now);
        } else if (state == State.SEARCHING) {
            dueAt = round.candidates.isEmpty() ? searchEnd(now) : now;
        }
    }
}
