package dev.praetor.gossip.serf;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.Member;
import dev.praetor.model.wire.Unsigned;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Records the alive members and the Lamport clocks in the serf snapshot, so that the member can rejoin after a restart.
 * Lines are flushed every half second, and the file is compacted when it grows large (wire-gossip.md section 7,
 * Snapshot). Members are not recorded after a leave. Confined to the pool's thread.
 */
final class RejoinLog {

    private static final Duration FLUSH_INTERVAL = Duration.ofMillis(500);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);
    private static final long MIN_COMPACTION_SIZE = 128 << 10;
    private static final long BYTES_PER_NODE = 128;

    private final RejoinState remembered;
    private final LamportClock clock;
    private final boolean rejoin;
    private final @Nullable RejoinWriter writer;
    private final Timers timers;
    private final StringBuilder waiting = new StringBuilder();
    private long size;
    private boolean leaving;
    private boolean closed;
    private boolean lost;
    private int flushesUntilRetry;

    /**
     * Creates a log.
     *
     * @param remembered the state replayed from the file
     * @param size the file size in bytes
     * @param writer {@code null} if nothing is persisted
     */
    RejoinLog(
            RejoinState remembered,
            long size,
            LamportClock clock,
            boolean rejoin,
            @Nullable RejoinWriter writer,
            Timers timers) {
        this.remembered = remembered;
        this.size = size;
        this.clock = clock;
        this.rejoin = rejoin;
        this.writer = writer;
        this.timers = timers;
    }

    /** Returns a log that persists nothing. */
    static RejoinLog none(LamportClock clock, Timers timers) {
        return new RejoinLog(new RejoinState(), 0, clock, false, null, timers);
    }

    void start() {
        if (writer != null) {
            timers.schedule(FLUSH_INTERVAL, this::tick);
        }
    }

    private void tick() {
        if (closed) {
            return;
        }
        Tasks.run("gossip_snapshot", () -> {
            noteClock();
            flush(false);
        });
        timers.schedule(FLUSH_INTERVAL, this::tick);
    }

    void alive(Member member) {
        if (leaving || containsNewline(member.name())) {
            return;
        }
        waiting.append(remembered.alive(member.name(), GoAddress.text(member.address())));
        noteClock();
    }

    void gone(String name) {
        if (leaving || containsNewline(name)) {
            return;
        }
        waiting.append(remembered.gone(name));
        noteClock();
    }

    /** A name that contains a newline could inject lines into the file. */
    private static boolean containsNewline(String name) {
        return name.indexOf('\n') >= 0;
    }

    void event(@Unsigned long time) {
        waiting.append(remembered.eventClock(time));
    }

    void query(@Unsigned long time) {
        waiting.append(remembered.queryClock(time));
    }

    private void noteClock() {
        waiting.append(remembered.clock(clock.time() - 1));
    }

    /** Records a leave, which clears the recorded state unless rejoin after leave is enabled. */
    void leave() {
        if (!leaving) {
            leaving = true;
            waiting.append(remembered.leave(rejoin));
            flush(true);
        }
    }

    /** Resumes recording members after a temporary leave. */
    void rejoin() {
        leaving = false;
    }

    /** Flushes the pending lines and stops. */
    void close() {
        noteClock();
        flush(true);
        closed = true;
    }

    private void flush(boolean durably) {
        if (writer == null || closed) {
            waiting.setLength(0);
            return;
        }
        String lines = waiting.toString();
        waiting.setLength(0);
        if (writer.hasFailed() && !durably) {
            lost |= !lines.isEmpty();
            retry();
            return;
        }
        if (lost && !durably) {
            compact();
            return;
        }
        if (lines.isEmpty() && !durably) {
            return;
        }
        size += lines.getBytes(StandardCharsets.UTF_8).length;
        writer.append(lines, durably);
        if (size > Math.max(MIN_COMPACTION_SIZE, remembered.alive().size() * BYTES_PER_NODE * 2)) {
            compact();
        }
    }

    /**
     * After a failed write the state is still in memory, so rewrite the whole file, at most once per retry interval.
     */
    private void retry() {
        if (flushesUntilRetry > 0) {
            flushesUntilRetry--;
            return;
        }
        flushesUntilRetry = (int) RETRY_INTERVAL.dividedBy(FLUSH_INTERVAL);
        compact();
    }

    private void compact() {
        if (writer != null) {
            lost = false;
            String text = remembered.text();
            size = text.length();
            writer.replace(text);
        }
    }
}
