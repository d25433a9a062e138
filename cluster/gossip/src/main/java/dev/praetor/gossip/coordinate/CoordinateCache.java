package dev.praetor.gossip.coordinate;

import dev.praetor.model.catalog.Coord;
import dev.praetor.model.coordinate.Coordinates;
import dev.praetor.model.wire.MsgpackException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The coordinates of this member and of the members it has probed. Written on the pool's thread and readable from any
 * thread.
 */
public final class CoordinateCache {

    private static final double MILLIS = 1e3;

    private final Map<String, Coord> others = new ConcurrentHashMap<>();
    private final Vivaldi vivaldi;
    private final String self;
    private final Logger log;
    private volatile Coord local;
    private volatile int resets;

    /** @param random owned by the pool's thread */
    public CoordinateCache(String self, RandomGenerator random, Logger log) {
        this.vivaldi = new Vivaldi(random);
        this.self = self;
        this.log = log;
        this.local = vivaldi.coordinate();
    }

    /** Returns this member's coordinate. Thread-safe. */
    public Coord local() {
        return local;
    }

    /** Returns a member's coordinate, or {@code null} if it is unknown. Thread-safe. */
    public @Nullable Coord of(String name) {
        return name.equals(self) ? local : others.get(name);
    }

    /** Returns how many times this member's coordinate was reset. Thread-safe. */
    public int resets() {
        return resets;
    }

    /** Returns the payload for a ping ack. */
    public byte[] ackPayload() {
        return CoordinateEncoding.encode(local);
    }

    /**
     * Updates the coordinates from a ping ack.
     *
     * @return how far this member's coordinate moved, in milliseconds, or -1 if the sample was rejected
     */
    public double probed(String name, Duration roundTrip, byte[] payload) {
        if (payload.length == 0) {
            return -1;
        }
        Coord remote;
        try {
            remote = CoordinateEncoding.decode(payload);
        } catch (MsgpackException damaged) {
            log.error("serf: Failed to decode coordinate from ping: {}", damaged.getMessage());
            return -1;
        }
        String rejection = vivaldi.update(name, remote, roundTrip);
        if (!rejection.isEmpty()) {
            log.trace("serf: Rejected coordinate from {}: {}", name, rejection);
            return -1;
        }
        Coord before = local;
        local = vivaldi.coordinate();
        resets = vivaldi.resets();
        others.put(name, remote);
        return Coordinates.distance(local, before) * MILLIS;
    }

    public void forget(String name) {
        others.remove(name);
        vivaldi.forget(name);
    }
}
