package dev.praetor.rpc.select;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.time.Timers;
import dev.praetor.rpc.ServerAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Finds and remembers the substitute for one kind of {@link Rejection}. The package's design note has the rules. Owned by the
 * serial executor of {@link Detours}.
 */
final class Detour {

    /** How long calls wait for a search. It covers a handshake, and leaves DNS the time to respond. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    /** After a slow search has found nothing, calls do not wait for the next ones for this long. */
    private static final Duration PESSIMISM = Duration.ofSeconds(30);

    private final Detours owner;
    private final Rejection rejection;
    private final Pacing pacing;
    private final List<PendingReply<Optional<ServerAddress>>> waiting = new ArrayList<>();

    /** The servers that have rejected a call, and until when searches skip them. */
    private final Map<ServerAddress, Long> skippedUntil = new HashMap<>();

    private @Nullable ServerAddress substitute;
    private long verifiedUntil;
    private @Nullable Search search;
    private int failedSearches;
    private long nextSearchAt;
    private long pessimisticUntil;

    Detour(Detours owner, Rejection rejection, Pacing pacing) {
        this.owner = owner;
        this.rejection = rejection;
        this.pacing = pacing;
    }

    /** Completes a reply with the server that should get a rejected call, if there is one. */
    void find(@Nullable ServerAddress rejecting, PendingReply<Optional<ServerAddress>> reply) {
        long now = owner.now();
        if (rejecting != null) {
            skip(rejecting);
        }
        waiting.add(reply);
        if (substitute != null && now < verifiedUntil) {
            release(substitute);
            return;
        }
        if (search == null && now >= nextSearchAt) {
            search = new Search();
            search.start(rejecting);
        }
        if (search == null || now < pessimisticUntil) {
            release(null);
        }
    }

    /** Stops sending calls to a server that has rejected or failed one. */
    void skip(ServerAddress server) {
        long now = owner.now();
        skippedUntil.values().removeIf(until -> until <= now);
        skippedUntil.put(server, now + pacing.probeInterval());
        if (server.equals(substitute)) {
            substitute = null;
        }
    }

    private void release(@Nullable ServerAddress server) {
        waiting.forEach(reply -> owner.complete(reply, server));
        waiting.clear();
    }

    /** Probes the candidates one after another, until one passes. A late result still counts, since a dial may be slow. */
    private final class Search {
        private final Queue<ServerAddress> candidates = new ArrayDeque<>();
        private final long startedAt = owner.now();
        private final long generation = owner.generation();
        private @Nullable ServerAddress rejecting;
        private Timers.Timeout stagger = () -> {};
        private Timers.Timeout deadline = () -> {};
        private int openProbes;
        private boolean triedLoadBalancer;

        void start(@Nullable ServerAddress from) {
            rejecting = from;
            // The last substitute comes first, because it needs no handshake.
            owner.alternatives().stream()
                    .filter(server -> skippedUntil.getOrDefault(server, 0L) <= owner.now())
                    .sorted(Comparator.comparing(server -> !server.equals(substitute)))
                    .forEach(candidates::add);
            long delay = substitute == null && !candidates.isEmpty() ? pacing.searchDelay() : 0;
            deadline = after(delay + pacing.scaled(PATIENCE), this::fail);
            if (delay == 0) {
                probeNext();
            } else {
                stagger = after(delay, this::probeNext);
                after(pacing.scaled(PATIENCE), this::stopWaiting);
            }
        }

        private Timers.Timeout after(long nanos, Runnable step) {
            return owner.schedule(nanos, () -> {
                if (equals(search)) {
                    step.run();
                }
            });
        }

        private void probeNext() {
            stagger.cancel();
            ServerAddress candidate = candidates.poll();
            ServerAddress from = rejecting;
            if (candidate != null) {
                openProbes++;
                stagger = after(pacing.scaled(ServerWatch.STAGGER), this::probeNext);
                owner.verify(candidate, rejection, passed -> probed(candidate, passed));
            } else if (from != null && !triedLoadBalancer) {
                triedLoadBalancer = true;
                openProbes++;
                owner.reconnect(from, generation, rejection, passed -> probed(from, passed));
            } else if (openProbes == 0) {
                fail();
            }
        }

        private void probed(ServerAddress candidate, boolean passed) {
            openProbes--;
            if (passed && (substitute == null || owner.now() >= verifiedUntil)) {
                succeed(candidate);
            } else if (equals(search)) {
                probeNext();
            }
        }

        private void succeed(ServerAddress candidate) {
            end();
            if (!candidate.equals(substitute)) {
                owner.logSubstitute(rejection, candidate);
            }
            substitute = candidate;
            verifiedUntil = owner.now() + pacing.probeInterval();
            failedSearches = 0;
            nextSearchAt = 0;
            pessimisticUntil = 0;
            release(candidate);
            if (rejecting != null && !rejecting.equals(candidate)) {
                owner.compare(rejecting, candidate, rejection);
            }
        }

        private void fail() {
            end();
            if (failedSearches == 0) {
                owner.logSubstitute(rejection, null);
            }
            substitute = null;
            nextSearchAt = owner.now() + Math.max(pacing.probeInterval(), pacing.pauseAfter(++failedSearches));
            stopWaiting();
        }

        private void stopWaiting() {
            boolean slow = owner.now() - startedAt >= pacing.scaled(PATIENCE) / 4;
            pessimisticUntil = slow ? owner.now() + PESSIMISM.toNanos() : 0;
            release(null);
        }

        private void end() {
            search = null;
            stagger.cancel();
            deadline.cancel();
        }
    }
}
