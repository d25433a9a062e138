package dev.praetor.gossip.serf.message;

import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackFields;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serf's part of a push/pull (wire-gossip.md 5.10). The codec is not generated, because the map values are unsigned.
 *
 * @param lTime the member clock
 * @param statusLTimes the unsigned Lamport time of each member's last status change, by name
 * @param leftMembers the names of the left members
 * @param eventLTime the event clock
 * @param events recent events, indexed by Lamport time modulo the list length; empty slots are {@code null}
 * @param queryLTime the query clock
 */
public record SharedState(
        @Unsigned long lTime,
        Map<String, Long> statusLTimes,
        List<String> leftMembers,
        @Unsigned long eventLTime,
        List<@Nullable TimedEvents> events,
        @Unsigned long queryLTime) {

    private static final MsgpackFields FIELDS = new MsgpackFields(
            List.of("EventLTime", "Events", "LTime", "LeftMembers", "QueryLTime", "StatusLTimes"),
            List.of(2, 5, 3, 0, 1, 4));

    public byte[] encode() {
        MsgpackWriter out = new MsgpackWriter(1024 + 24 * statusLTimes.size());
        out.rawByte(MessageType.PUSH_PULL.number());
        out.mapHeader(6);
        out.key("EventLTime");
        out.uint64(eventLTime);
        out.key("Events");
        out.arrayHeader(events.size());
        for (TimedEvents each : events) {
            out.nullable(each, TimedEventsCodec.INSTANCE);
        }
        out.key("LTime");
        out.uint64(lTime);
        out.key("LeftMembers");
        out.list(leftMembers, Codecs.STRING);
        out.key("QueryLTime");
        out.uint64(queryLTime);
        out.key("StatusLTimes");
        // The order is irrelevant, and sorting a large pool for every push/pull would be expensive.
        out.mapHeader(statusLTimes.size());
        statusLTimes.forEach((name, time) -> {
            out.string(name);
            out.uint64(time);
        });
        return out.toByteArray();
    }

    /**
     * Decodes the state that follows the type byte.
     *
     * @throws MsgpackException if it is malformed
     */
    public static SharedState decode(byte[] message) {
        MsgpackReader in = MsgpackReader.bounded(message, 1, message.length);
        long lTime = 0;
        Map<String, Long> statusLTimes = null;
        List<String> leftMembers = null;
        long eventLTime = 0;
        List<@Nullable TimedEvents> events = null;
        long queryLTime = 0;
        if (in.beginStruct(FIELDS)) {
            for (int next = in.nextField(); next >= 0; next = in.nextField()) {
                switch (next) {
                    case 0 -> eventLTime = in.uint64();
                    case 1 -> events = slots(in.list(TimedEventsCodec.INSTANCE));
                    case 2 -> lTime = in.uint64();
                    case 3 -> leftMembers = in.list(Codecs.STRING);
                    case 4 -> queryLTime = in.uint64();
                    default -> statusLTimes = in.map(Codecs.UINT64);
                }
            }
        }
        return new SharedState(
                lTime,
                statusLTimes == null ? Map.of() : statusLTimes,
                leftMembers == null ? List.of() : leftMembers,
                eventLTime,
                events == null ? List.of() : events,
                queryLTime);
    }

    /** Restores nil slots, which the codec decodes as zero values. */
    private static @Nullable List<@Nullable TimedEvents> slots(@Nullable List<TimedEvents> read) {
        if (read == null) {
            return null;
        }
        List<@Nullable TimedEvents> slots = new ArrayList<>(read.size());
        for (TimedEvents each : read) {
            slots.add(each.equals(TimedEventsCodec.ZERO) ? null : each);
        }
        return slots;
    }
}
