package dev.praetor.server.heartbeat;

import dev.praetor.model.heartbeat.HeartbeatTimings;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Notices when most live agents go silent together, and spares them for a bounded time. The cause is then more likely a
 * load balancer or the network than the machines. Keys are lowercase names, and times are those of {@link Liveness}. Not
 * thread-safe.
 *
 * <p>Dead node cleanup pauses above a share of 0.3, which would not fit here: when one of three zones is lost, its
 * instances must leave DNS in the usual time.
 */
final class MassSilence {

    /** Fewer agents can go silent together by chance. */
    static final int MIN_AGENTS = 5;

    // A live agent is in exactly one of these four.
    private final Set<String> heard = new HashSet<>();
    private final Set<String> spared = new HashSet<>();
    private final Set<String> longSilent = new HashSet<>();

    /** With the time at which each went silent, oldest first. */
    private final SequencedMap<String, Long> newlySilent = new LinkedHashMap<>();

    private long pausedAt;

    /** The agents that are no longer spared, and whether that is because the others have returned. */
    record Released(List<String> agents, boolean recovered) {
        static final Released NONE = new Released(List.of(), false);
    }

    void heard(String key) {
        forget(key);
        heard.add(key);
    }

    void silent(String key, long now) {
        heard.remove(key);
        if (!spared.contains(key) && !longSilent.contains(key)) {
            newlySilent.putIfAbsent(key, now);
        }
    }

    /** Removes an agent that has failed or is leaving. */
    void forget(String key) {
        heard.remove(key);
        spared.remove(key);
        longSilent.remove(key);
        newlySilent.remove(key);
    }

    boolean isSpared(String key) {
        return spared.contains(key);
    }

    int sparedAgents() {
        return spared.size();
    }

    /** Starts or ends the pause. */
    Released advance(long now, HeartbeatTimings timings) {
        // One outage makes its agents overdue over an interval, because their heartbeats are spread over it.
        while (!newlySilent.isEmpty()
                && now - newlySilent.firstEntry().getValue() > timings.overdue().toNanos()) {
            longSilent.add(newlySilent.pollFirstEntry().getKey());
        }
        if (spared.isEmpty()) {
            pausedAt = now;
        }
        if (now - pausedAt <= timings.overdue().toNanos() && isMass(spared.size() + newlySilent.size())) {
            spared.addAll(newlySilent.keySet());
            newlySilent.clear();
        }
        boolean recovered = !isMass(spared.size());
        if (spared.isEmpty()
                || (!recovered && now - pausedAt < timings.maxPause().toNanos())) {
            return Released.NONE;
        }
        List<String> released = List.copyOf(spared);
        longSilent.addAll(released);
        spared.clear();
        return new Released(released, recovered);
    }

    private boolean isMass(int agents) {
        int live = heard.size() + spared.size() + longSilent.size() + newlySilent.size();
        return agents >= MIN_AGENTS && agents > live / 2;
    }
}
