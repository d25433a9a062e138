package dev.praetor.server.admission;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.syntax.SyntaxError;
import dev.praetor.base.task.SerialExecutor;
import dev.praetor.model.kv.DirEntry;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Checks the syntax of written values on a thread of its own. A large value can take a second to parse, and writes
 * arrive on event loops and on the threads that handle heartbeats. One thread also bounds the parsers' memory.
 *
 * <p>Each rule's prefix has a lane, and the lanes take turns, so a backlog under one prefix delays another by one turn.
 * A full lane rejects only its own writes. Thread-safe.
 */
final class SyntaxQueue {

    /** A turn ends with the value that reaches this many bytes. */
    private static final int TURN_BYTES = 256 << 10;

    private final Executor parser;
    private final long maxBytes;

    /** Only the lanes that have work. */
    @GuardedBy("this")
    private final Map<Bytes, Lane> lanes = new HashMap<>();

    sealed interface Result {}

    record Valid() implements Result {}

    record Invalid(Bytes key, SyntaxError error) implements Result {}

    /** @param limit the lane's share of the queue, in bytes */
    record Busy(long limit) implements Result {}

    private record Lane(Executor turns, long bytes) {}

    /**
     * @param parser has one thread
     * @param maxBytes divided among the lanes that have work. A lane below its share accepts a write of any size
     */
    SyntaxQueue(Executor parser, long maxBytes) {
        this.parser = parser;
        this.maxBytes = maxBytes;
    }

    /**
     * Finds the first invalid value. The reply must be consumed and not canceled.
     *
     * @param bytes the memory of the write while it waits; positive
     */
    Reply<Result> check(KeyRules rules, Bytes prefix, List<DirEntry> entries, long bytes) {
        Executor turns;
        synchronized (this) {
            Lane lane = lanes.computeIfAbsent(prefix, _ -> new Lane(SerialExecutor.fair("syntax", parser), 0));
            long share = Math.ceilDiv(maxBytes, lanes.size());
            if (lane.bytes() >= share) {
                return Reply.of(new Busy(share));
            }
            turns = lane.turns();
            lanes.put(prefix, new Lane(turns, lane.bytes() + bytes));
        }
        return parse(rules, turns, entries.iterator()).peek(_ -> release(prefix, bytes));
    }

    private synchronized void release(Bytes prefix, long bytes) {
        lanes.computeIfPresent(prefix, (_, lane) -> without(lane, bytes));
    }

    private static @Nullable Lane without(Lane lane, long bytes) {
        return lane.bytes() == bytes ? null : new Lane(lane.turns(), lane.bytes() - bytes);
    }

    private static Reply<Result> parse(KeyRules rules, Executor turns, Iterator<DirEntry> entries) {
        return Reply.by(turns, () -> takeTurn(rules, entries))
                .then(result ->
                        result instanceof Valid && entries.hasNext() ? parse(rules, turns, entries) : Reply.of(result));
    }

    private static Result takeTurn(KeyRules rules, Iterator<DirEntry> entries) {
        for (long parsed = 0; parsed < TURN_BYTES && entries.hasNext(); ) {
            DirEntry entry = entries.next();
            SyntaxError error = rules.check(entry);
            if (error != null) {
                return new Invalid(entry.key(), error);
            }
            parsed += KeyWrites.value(entry).length();
        }
        return new Valid();
    }
}
