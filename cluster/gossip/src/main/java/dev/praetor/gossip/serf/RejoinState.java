package dev.praetor.gossip.serf;

import dev.praetor.model.wire.Unsigned;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The pool state that survives a restart, stored as lines in {@code serf/local.snapshot} (wire-gossip.md section 7).
 * Later lines override earlier ones. Not thread-safe.
 */
final class RejoinState {

    private final Map<String, String> alive = new LinkedHashMap<>();
    private @Unsigned long clock;
    private @Unsigned long eventClock;
    private @Unsigned long queryClock;

    /**
     * Replays the lines of a file, skipping unknown lines and a truncated last line.
     *
     * @param rejoin whether to keep the state recorded before a leave
     */
    static RejoinState replay(String text, boolean rejoin) {
        RejoinState state = new RejoinState();
        int from = 0;
        for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', from)) {
            state.replayLine(text.substring(from, end), rejoin);
            from = end + 1;
        }
        return state;
    }

    private void replayLine(String line, boolean rejoin) {
        if (line.startsWith("alive: ")) {
            int space = line.lastIndexOf(' ');
            int begin = "alive: ".length();
            if (space > begin) {
                alive.put(line.substring(begin, space), line.substring(space + 1));
            }
        } else if (line.startsWith("not-alive: ")) {
            alive.remove(line.substring("not-alive: ".length()));
        } else if (line.startsWith("clock: ")) {
            clock = parseTime(line, clock);
        } else if (line.startsWith("event-clock: ")) {
            eventClock = parseTime(line, eventClock);
        } else if (line.startsWith("query-clock: ")) {
            queryClock = parseTime(line, queryClock);
        } else if (line.equals("leave") && !rejoin) {
            clear();
        }
    }

    private static @Unsigned long parseTime(String line, @Unsigned long fallback) {
        try {
            return Long.parseUnsignedLong(line.substring(line.indexOf(' ') + 1));
        } catch (NumberFormatException damaged) {
            return fallback;
        }
    }

    private void clear() {
        alive.clear();
        clock = 0;
        eventClock = 0;
        queryClock = 0;
    }

    /** Returns the compacted file contents. */
    String text() {
        StringBuilder text = new StringBuilder();
        alive.forEach((name, address) -> text.append(aliveLine(name, address)));
        text.append("clock: ").append(Long.toUnsignedString(clock)).append('\n');
        text.append("event-clock: ").append(Long.toUnsignedString(eventClock)).append('\n');
        text.append("query-clock: ").append(Long.toUnsignedString(queryClock)).append('\n');
        return text.toString();
    }

    private static String aliveLine(String name, String address) {
        return "alive: " + name + " " + address + "\n";
    }

    /** Returns the {@code ip:port} of each alive member, by name. */
    Map<String, String> alive() {
        return alive;
    }

    @Unsigned
    long clock() {
        return clock;
    }

    @Unsigned
    long eventClock() {
        return eventClock;
    }

    @Unsigned
    long queryClock() {
        return queryClock;
    }

    /** Records an alive member and returns the line to append. */
    String alive(String name, String address) {
        alive.put(name, address);
        return aliveLine(name, address);
    }

    /** Records that a member is gone and returns the line to append. */
    String gone(String name) {
        alive.remove(name);
        return "not-alive: " + name + "\n";
    }

    /** Records the member clock and returns the line to append, or an empty string if the clock has not advanced. */
    String clock(@Unsigned long time) {
        if (!LamportClock.isBefore(clock, time)) {
            return "";
        }
        clock = time;
        return "clock: " + Long.toUnsignedString(time) + "\n";
    }

    String eventClock(@Unsigned long time) {
        if (!LamportClock.isBefore(eventClock, time)) {
            return "";
        }
        eventClock = time;
        return "event-clock: " + Long.toUnsignedString(time) + "\n";
    }

    String queryClock(@Unsigned long time) {
        if (!LamportClock.isBefore(queryClock, time)) {
            return "";
        }
        queryClock = time;
        return "query-clock: " + Long.toUnsignedString(time) + "\n";
    }

    /** Records that this member left and returns the line to append. */
    String leave(boolean rejoin) {
        if (!rejoin) {
            clear();
        }
        return "leave\n";
    }
}
