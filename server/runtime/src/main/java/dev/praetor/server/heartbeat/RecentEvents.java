package dev.praetor.server.heartbeat;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoDuration;
import dev.praetor.gossip.UserEvent;
import dev.praetor.model.heartbeat.EventCursor;
import dev.praetor.model.heartbeat.HeartbeatRequest;
import dev.praetor.model.heartbeat.RelayedEvent;
import dev.praetor.protocol.event.EventNames;
import dev.praetor.state.table.Names;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The gossip events that a server has received lately, for its attached agents. Not thread-safe. */
final class RecentEvents {

    /** As many as an agent lists. An agent that falls further behind misses events, as it could in gossip. */
    static final int MAX_EVENTS = 256;

    /** @param node the only agent that needs the event, or null for all */
    private record Entry(RelayedEvent event, @Nullable String node, long sequence, long receivedNanos) {}

    private final long epoch;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private final Map<String, Long> lastForNode = new HashMap<>();

    private long sequence;
    private long lastForAll;

    /** @param epoch not 0 */
    RecentEvents(long epoch) {
        this.epoch = epoch;
    }

    void add(UserEvent event, long now) {
        String node = event.name().equals(EventNames.REMOVAL)
                ? Names.lower(new String(event.payload(), StandardCharsets.UTF_8))
                : null;
        entries.add(new Entry(
                new RelayedEvent(event.name(), Bytes.wrap(event.payload()), event.time()), node, ++sequence, now));
        if (node == null) {
            lastForAll = sequence;
        } else {
            lastForNode.put(node, sequence);
        }
        if (entries.size() > MAX_EVENTS) {
            Entry oldest = entries.removeFirst();
            lastForNode.remove(oldest.node(), oldest.sequence());
        }
    }

    EventCursor cursor() {
        return new EventCursor(epoch, sequence);
    }

    boolean isOwn(EventCursor cursor) {
        return cursor.epoch() == epoch;
    }

    /** @param node a lowercase name */
    boolean hasNews(String node, EventCursor cursor) {
        return Math.max(lastForAll, lastForNode.getOrDefault(node, 0L)) > cursor.sequence();
    }

    /** Returns the events after the request's cursor or, if that is another server's, those within its lookback. */
    List<RelayedEvent> missedBy(String node, HeartbeatRequest request, long now) {
        boolean own = isOwn(request.cursor());
        long lookback = GoDuration.nanoseconds(request.lookback());
        return entries.reversed().stream()
                .takeWhile(entry ->
                        own ? entry.sequence() > request.cursor().sequence() : now - entry.receivedNanos() < lookback)
                .filter(entry -> entry.node() == null || entry.node().equals(node))
                .map(Entry::event)
                .toList()
                .reversed();
    }
}
