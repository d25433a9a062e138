package dev.praetor.agent.check;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

/** A program whose life is fixed in advance, so that two timings can probe equal copies. Times are milliseconds. */
final class SimulatedProgram {

    enum Phase {
        DOWN,
        /** Listens, but connections wait, as during a start, a pause or a hang. */
        STALLED,
        /** Responds with an error. */
        UNREADY,
        UP
    }

    record Response(long at, boolean success) {}

    private final NavigableMap<Long, Phase> phases = new TreeMap<>();
    private final long latency;

    /** How long the port is closed after each request, or -1 if it stays open. */
    private final long relisten;

    private long closedUntil;

    SimulatedProgram(long seed, long end) {
        Random random = new Random(seed);
        latency = 1L + random.nextInt(random.nextBoolean() ? 5 : 200);
        relisten = random.nextInt(4) == 0 ? random.nextInt(1500) : -1;
        long longestLife = new long[] {600, 3_000, 30_000, 200_000}[random.nextInt(4)];
        long longestGap = new long[] {400, 2_000, 25_000, 150_000}[random.nextInt(4)];
        long at = random.nextBoolean() ? 0 : add(0, Phase.DOWN, random, 5_000);
        while (at < end) {
            if (random.nextInt(3) == 0) {
                at = add(at, relisten < 0 && random.nextBoolean() ? Phase.STALLED : Phase.UNREADY, random, 15_000);
            }
            at = add(at, Phase.UP, random, longestLife);
            if (relisten < 0 && random.nextInt(5) == 0) {
                at = add(at, Phase.STALLED, random, 30_000);
            }
            if (random.nextInt(8) > 0) {
                at = add(at, Phase.DOWN, random, longestGap);
            }
        }
    }

    private long add(long at, Phase phase, Random random, long longest) {
        phases.put(at, phase);
        return at + 1 + random.nextLong(longest);
    }

    boolean listens(long now) {
        return phases.floorEntry(now).getValue() != Phase.DOWN && now >= closedUntil;
    }

    /** Returns how long the program has been able to serve. */
    long upFor(long now) {
        Map.Entry<Long, Phase> phase = phases.floorEntry(now);
        return phase.getValue() == Phase.UP ? now - phase.getKey() : 0;
    }

    long stalledFor(long now) {
        Map.Entry<Long, Phase> phase = phases.floorEntry(now);
        return phase.getValue() == Phase.STALLED ? now - phase.getKey() : 0;
    }

    long stalls() {
        return phases.values().stream().filter(Phase.STALLED::equals).count();
    }

    long stops() {
        return phases.values().stream().filter(Phase.DOWN::equals).count();
    }

    Response request(long now, long timeout) {
        if (!listens(now)) {
            return new Response(now, false);
        }
        closedUntil = relisten < 0 ? 0 : now + latency + relisten;
        for (Map.Entry<Long, Phase> phase :
                phases.tailMap(phases.floorKey(now), true).entrySet()) {
            long at = Math.max(now, phase.getKey()) + latency;
            if (phase.getValue() != Phase.STALLED && at <= now + timeout) {
                return new Response(at, phase.getValue() == Phase.UP);
            }
        }
        return new Response(now + timeout, false);
    }
}
