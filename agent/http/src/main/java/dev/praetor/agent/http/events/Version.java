package dev.praetor.agent.http.events;

import dev.praetor.model.follow.FollowResponse;
import dev.praetor.model.follow.FollowTarget;
import dev.praetor.model.follow.Overlap;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.CachedEncodings;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.RpcResponse;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One result of a feed, with its events. On a server, the encodings are those of the watch engine's view, so feeds
 * whose tokens have equal permissions share each event.
 */
record Version<R>(RowType<R> type, FollowResponse response, List<R> rows, Encodings encodings) {

    private record SnapshotKey(@Unsigned long index) {}

    /** Views that hide nothing now share their encodings, but may have had different rows before. */
    private record DeltaKey(
            String permissions,
            @Unsigned long from,
            @Unsigned long to,
            String filter,
            FollowTarget target) {}

    /** Creates the version in a response to a request that was made from {@code known}. */
    static <R> Version<R> of(RowType<R> type, RpcResponse<FollowResponse> read, @Nullable Version<R> known) {
        Overlap overlap = read.value().overlap();
        List<R> sent = type.rows(read.value());
        List<R> rows = overlap.equals(Overlap.NONE) ? sent : overlap.splice(Objects.requireNonNull(known).rows, sent);
        return new Version<>(
                type,
                read.value(),
                rows,
                read.encodings().equals(Encodings.NONE) ? new CachedEncodings() : read.encodings());
    }

    /** Returns whether the rows belong to a view in this process, so that reading all of them again copies nothing. */
    boolean isShared() {
        return !(encodings instanceof CachedEncodings);
    }

    @Unsigned
    long index() {
        return response.meta().index();
    }

    boolean hasSamePermissions(Version<R> earlier) {
        return response.permissions().equals(earlier.response.permissions());
    }

    /** Returns whether a client that has an earlier version may get a delta, which it may not across a restore. */
    boolean continues(Version<R> earlier) {
        return response.restoreIndex() == earlier.response.restoreIndex() && index() >= earlier.index();
    }

    byte[] snapshot() {
        return encodings.get(new SnapshotKey(index()), () -> Delta.snapshot(type, rows(), index()));
    }

    /** Returns the event that leads here from an earlier version, or no bytes if the rows are the same. */
    byte[] deltaFrom(Version<R> earlier, Feed.Subject subject) {
        DeltaKey key = new DeltaKey(
                response.permissions(),
                earlier.index(),
                index(),
                subject.options().filter(),
                subject.target());
        return encodings.get(
                key, () -> Delta.between(type, earlier.rows(), rows()).event(index()));
    }
}
