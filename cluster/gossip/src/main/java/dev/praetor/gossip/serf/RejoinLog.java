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

    private final RejoinState state;
    private final LamportClock clock;
    private final boolean rejoin;
    private final @Nullable RejoinWriter writer;
    private final Timers timers;
    private final StringBuilder pending = new StringBuilder();
    private long size;
    private boolean leaving;
    private boolean closed;
    private boolean linesDropped;
    private int flushesUntilRetry;

    /**
     * Creates a log.
     *
     * @param state the state replayed from the file
     * @param size the file size in bytes
     * @param writer {@code null} if nothing is persisted
     */
    RejoinLog(
            RejoinState state,
            long size,
            LamportClock clock,
            boolean rejoin,
            @Nullable RejoinWriter writer,
            Timers timers) {
        this.state = state;
        this.size = size;
        this.clock = clock;
        this.rejoin = rejoin;
        this.writer = writer;
        this.timers = timers;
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
            recordClock();
            flush(false);
        });
        timers.schedule(FLUSH_INTERVAL, this::tick);
    }

    void alive(Member member) {
        if (leaving || containsNewline(member.name())) {
            return;
        }
        pending.append(state.alive(member.name(), GoAddress.text(member.address())));
        recordClock();
    }

    void gone(String name) {
        if (leaving || containsNewline(name)) {
            return;
        }
        pending.append(state.gone(name));
        recordClock();
    }

    /** A name that contains a newline could inject lines into the file. */
    private static boolean containsNewline(String name) {
        return name.indexOf('\n') >= 0;
    }

    void event(@Unsigned long time) {
        pending.append(state.eventClock(time));
    }

    void query(@Unsigned long time) {
        pending.append(state.queryClock(time));
    }

    private void recordClock() {
        pending.append(state.clock(clock.time() - 1));
    }

    /** Records a leave, which clears the recorded state unless rejoin after leave is enabled. */
    void leave() {
        if (!leaving) {
            leaving = true;
            pending.append(state.leave(rejoin));
            flush(true);
        }
    }

    /** Resumes recording members after a temporary leave. */
    void rejoin() {
        leaving = false;
    }

    /** Flushes the pending lines and stops. */
    void close() {
        recordClock();
        flush(true);
        closed = true;
    }

    private void flush(boolean sync) {
        if (writer == null || closed) {
            pending.setLength(0);
            return;
        }
        String lines = pending.toString();
        pending.setLength(0);
        if (writer.hasFailed() && !sync) {
            linesDropped |= !lines.isEmpty();
            retry();
            return;
        }
        if (linesDropped && !sync) {
            compact();
            return;
        }
        if (lines.isEmpty() && !sync) {
            return;
        }
        size += lines.getBytes(StandardCharsets.UTF_8).length;
        writer.append(lines, sync);
        if (size > Math.max(MIN_COMPACTION_SIZE, state.alive().size() * BYTES_PER_NODE * 2)) {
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
            linesDropped = false;
            String text = state.text();
            size = text.length();
            writer.replace(text);
        }
    }
}
