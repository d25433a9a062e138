package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.check.Timeline.Acknowledged;
import dev.praetor.interop.fault.check.Timeline.Claim;
import dev.praetor.interop.fault.check.Timeline.Observed;
import dev.praetor.interop.fault.check.Timeline.Rejected;
import dev.praetor.interop.fault.check.Timeline.RolledBack;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes unique values, transactions and expiring keys, reads past states, and rolls back. Owned by its thread. */
final class TimelineClient implements Client {

    static final String ROOT = "timeline/";

    /** Two keys that transactions always set to the same value. */
    static final String PAIR = ROOT + "pair/";

    static final String EXPIRING = ROOT + "ttl/";
    private static final String UNDO = ROOT + "undo/";
    private static final Duration TTL = Duration.ofSeconds(2);

    private record ExpiringKey(String key, long sentNanos) {}

    private final int number;
    private final Connections connections;
    private final SplittableRandom random;
    private final Consumer<Claim> claims;
    private final BooleanSupplier clocksAreRight;
    private @Nullable ExpiringKey expiring;
    private long rollbackTarget;
    private int serial;

    TimelineClient(
            int number,
            Cluster cluster,
            SplittableRandom random,
            Consumer<Claim> claims,
            BooleanSupplier clocksAreRight) {
        this.number = number;
        this.connections = new Connections(ClientRoute.direct(cluster));
        this.random = random;
        this.claims = claims;
        this.clocksAreRight = clocksAreRight;
    }

    @Override
    public boolean step() {
        String value = number + "-" + serial++;
        try {
            switch (random.nextInt(8)) {
                case 0, 1 -> writePair(value);
                case 2 -> rollBack();
                case 3 -> checkExpiry(value);
                default -> writeAndRead(value);
            }
            return true;
        } catch (IOException noResponse) {
            return false;
        }
    }

    private void writePair(String value) {
        write("/v1/txn", """
            [{"KV": {"Verb": "set", "Key": "%1$sa", "Value": "%2$s"}},
             {"KV": {"Verb": "set", "Key": "%1$sb", "Value": "%2$s"}}]
            """.formatted(PAIR, KvJson.base64(value)), value);
    }

    private void writeAndRead(String value) throws IOException {
        long index =
                write("/v1/kv/" + UNDO + random.nextInt(12) + (random.nextInt(4) == 0 ? "?cas=0" : ""), value, value);
        if (index == 0) {
            return;
        }
        rollbackTarget = index;
        HttpResponse response = connections.any(random).get("/v1/kv/" + UNDO + "?recurse&stale&min-index=" + index);
        if (response.ok()) {
            Observed observed = TimelineJson.observed("stale read", UNDO, response);
            if (observed.index() < index) {
                throw new IllegalStateException(observed + " ignores min-index=" + index);
            }
            claims.accept(observed);
        }
    }

    private void rollBack() throws IOException {
        if (rollbackTarget == 0) {
            return;
        }
        HttpResponse past = connections.any(random).get("/v1/kv/" + UNDO + "?recurse&stale&at=" + rollbackTarget);
        if (past.ok()) {
            claims.accept(new Observed(
                    "past read", UNDO, rollbackTarget, TimelineJson.values(TimelineJson.parse(past.body()))));
        }
        HttpResponse rollback = connections
                .to(number)
                .put("/v1/praetor/rollback?kind=key&prefix=" + UNDO + "&to=" + rollbackTarget, "");
        if (rollback.ok()) {
            claims.accept(
                    new RolledBack(UNDO, rollbackTarget, TimelineJson.index(TimelineJson.parse(rollback.body()))));
        }
    }

    /** A slow response can only hide an early expiry, so this check does not depend on the machine's speed. */
    private void checkExpiry(String value) throws IOException {
        if (expiring == null) {
            long sent = System.nanoTime();
            long index = write("/v1/kv/" + EXPIRING + value + "?ttl=" + TTL.toSeconds() + "s", value, value);
            expiring = index == 0 ? null : new ExpiringKey(EXPIRING + value, sent);
        } else if (connections
                        .any(random)
                        .get("/v1/kv/" + expiring.key() + "?consistent")
                        .status()
                == 404) {
            Duration lifetime = Duration.ofNanos(System.nanoTime() - expiring.sentNanos());
            if (lifetime.compareTo(TTL) < 0 && clocksAreRight.getAsBoolean()) {
                throw new IllegalStateException(expiring.key() + " expired within " + lifetime);
            }
            expiring = null;
        }
    }

    /** Returns the index of the write, or 0 if it was not acknowledged. */
    private long write(String path, String body, String value) {
        Outcome outcome = Outcome.of(() -> connections.to(number).put(path, body));
        if (outcome instanceof Outcome.Answered(HttpResponse response)
                && response.ok()
                && !response.body().strip().equals("false")) {
            long index = response.number("x-praetor-index");
            claims.accept(new Acknowledged(value, index));
            return index;
        }
        if (!(outcome instanceof Outcome.Unknown)) {
            claims.accept(new Rejected(value));
        }
        return 0;
    }

    @Override
    public void close() {
        connections.close();
    }
}
