package dev.praetor.server.heartbeat;

import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.AgentReport;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatTimings;
import dev.praetor.model.heartbeat.ReportSession;
import dev.praetor.state.table.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The leader's evidence about agents without gossip, and the rows that follow from it. The package description explains
 * the rules. Lives for one term. Times are nanoseconds of a clock that stops during pauses. Not thread-safe.
 */
final class Liveness {

    /** The longest extension of a grace period, so that a trickle of returning agents cannot hide a dead one. */
    static final Duration MAX_EXTENSION = Duration.ofMinutes(5);

    /** The facts that do not come from reports. */
    interface Context {
        @Nullable
        HeartbeatAgent row(String name);

        boolean mayJoin(AgentDetails agent);

        /** Returns whether a row that is not alive has been kept long enough, or its name belongs to a pool member. */
        boolean isObsolete(HeartbeatAgent row);

        long wallMillis();
    }

    private static final class Session {
        final ReportSession id;

        /** By lowercase name. Holds no report of a failure. */
        final Map<String, AgentReport> reports = new HashMap<>();

        long heardAt;

        Session(ReportSession id) {
            this.id = id;
        }
    }

    /** @param awaited whether the agent has yet to return, so that the return of others extends its grace period */
    private record Grace(long until, boolean awaited) {}

    /** An operator's request to treat an agent's failure as a leave. */
    private record Forced(boolean prune, long until) {}

    private final Context context;
    private final Supplier<HeartbeatTimings> timings;

    /** By server ID. */
    private final Map<String, Session> sessions = new HashMap<>();

    // These three are by lowercase name.
    private final Map<String, Grace> graces = new HashMap<>();
    private final Map<String, Forced> forced = new HashMap<>();
    private final Set<String> unsettled = new LinkedHashSet<>();

    private final MassSilence silence = new MassSilence();

    /** Whether the current pause has kept an agent from failing. */
    private boolean pausing;

    /** When an awaited agent last arrived at a server. */
    private long lastReturn = Long.MIN_VALUE / 2;

    Liveness(Context context, Supplier<HeartbeatTimings> timings) {
        this.context = context;
        this.timings = timings;
    }

    /** Starts an agent's grace period, or starts it again. */
    void expect(String name, long now) {
        String key = Names.lower(name);
        graces.put(key, new Grace(now + timings.get().expiry().toNanos(), !isHeard(key)));
        observe(key, now);
    }

    /** Tells the pause whether a live agent is silent. */
    private void observe(String key, long now) {
        if (isHeard(key)) {
            silence.heard(key);
        } else if (isAlive(key)
                && reportsOf(key).stream().noneMatch(report -> report.status() == HeartbeatAgent.LEFT)) {
            silence.silent(key, now);
        } else {
            silence.forget(key);
        }
    }

    private boolean isHeard(String key) {
        return reportsOf(key).stream().anyMatch(Liveness::isOnTime);
    }

    private static boolean isOnTime(AgentReport report) {
        return report.status() == HeartbeatAgent.ALIVE && !report.overdue();
    }

    private boolean isAlive(String key) {
        HeartbeatAgent row = context.row(key);
        return row != null && row.status() == HeartbeatAgent.ALIVE;
    }

    /** Starts a session, which replaces that server's previous one. */
    void open(ReportSession id, long now) {
        Session session = new Session(id);
        session.heardAt = now;
        Session previous = sessions.put(id.server(), session);
        if (previous != null) {
            previous.reports.keySet().forEach(name -> expect(name, now));
        }
    }

    /** Returns false if the session is not open. */
    boolean report(ReportSession id, List<AgentReport> reports, long now) {
        Session session = sessions.get(id.server());
        if (session == null || !id.matches(session.id)) {
            return false;
        }
        session.heardAt = now;
        for (AgentReport report : reports) {
            String key = Names.lower(report.agent().name());
            if (isOnTime(report)) {
                arrived(key, now);
            }
            AgentReport previous = report.status() == HeartbeatAgent.FAILED
                    ? session.reports.remove(key)
                    : session.reports.put(key, report);
            if (previous != null && !previous.agent().isSameAgent(report.agent())) {
                // Two agents raced for a name, and the one whose report was replaced may have won.
                expect(key, now);
            }
            observe(key, now);
            unsettled.add(key);
        }
        return true;
    }

    /** The agent keeps the rest of its grace period, because the report may come from a server that it has left. */
    private void arrived(String key, long now) {
        Grace grace = graces.get(key);
        if (grace != null && grace.awaited()) {
            graces.put(key, new Grace(grace.until(), false));
            if (isAlive(key) && reportsOf(key).isEmpty()) {
                lastReturn = now;
            }
        }
    }

    /** Marks a failed agent as left. A live one is marked only if it fails within the expiry time, as in gossip. */
    void forceLeave(String name, boolean prune, long now) {
        forced.put(
                Names.lower(name),
                new Forced(prune, now + timings.get().timeout().toNanos()));
        recheck(name);
    }

    /** Has {@link #changes} look at an agent again. */
    void recheck(String name) {
        unsettled.add(Names.lower(name));
    }

    /** Returns whether an agent's row was correct when {@link #changes} last looked at it. */
    boolean isSettled(String name) {
        return !unsettled.contains(Names.lower(name));
    }

    /** Returns the number of silent agents that a pause covers, once it has kept one of them from failing. */
    int pausedAgents() {
        return pausing ? silence.sparedAgents() : 0;
    }

    boolean hasSessions() {
        return !sessions.isEmpty();
    }

    /** Ends the sessions of silent servers, and the grace periods and the pause that are over. */
    void advance(long now) {
        HeartbeatTimings current = timings.get();
        for (Session session : List.copyOf(sessions.values())) {
            if (now - session.heardAt > current.sessionTimeout().toNanos()) {
                sessions.remove(session.id.server());
                session.reports.keySet().forEach(name -> expect(name, now));
            }
        }
        MassSilence.Released released = silence.advance(now, current);
        pausing &= silence.sparedAgents() > 0;
        for (String key : released.agents()) {
            unsettled.add(key);
            if (released.recovered()) {
                // The network works again, and the last agents need time to reconnect.
                expect(key, now);
            }
        }
        boolean agentsAreReturning = now - lastReturn < current.expiry().toNanos() / 2;
        long cutoff = agentsAreReturning ? now - MAX_EXTENSION.toNanos() : now;
        for (Iterator<Map.Entry<String, Grace>> all = graces.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<String, Grace> grace = all.next();
            if (grace.getValue().until() <= (grace.getValue().awaited() ? cutoff : now)) {
                unsettled.add(grace.getKey());
                all.remove();
            }
        }
        forced.entrySet()
                .removeIf(each -> each.getValue().until() <= now
                        && !graces.containsKey(each.getKey())
                        && !unsettled.contains(each.getKey()));
    }

    /**
     * Returns rows to write. They are returned again until the stored rows show them, so a failed write is retried.
     * New rows come separately, and only when no other change is waiting, because a full store rejects them.
     */
    List<HeartbeatAgent> changes(int limit, boolean includeNew) {
        List<HeartbeatAgent> updates = new ArrayList<>();
        List<HeartbeatAgent> additions = new ArrayList<>();
        for (Iterator<String> keys = unsettled.iterator(); keys.hasNext() && updates.size() < limit; ) {
            String key = keys.next();
            HeartbeatAgent row = context.row(key);
            if (row == null
                    && (!includeNew || additions.size() == limit)
                    && !reportsOf(key).isEmpty()) {
                continue;
            }
            HeartbeatAgent next =
                    row != null && row.status() == HeartbeatAgent.ALIVE ? afterAlive(key, row) : afterGone(key, row);
            if (next == null) {
                keys.remove();
            } else {
                (row == null ? additions : updates).add(next);
            }
        }
        return updates.isEmpty() ? additions : updates;
    }

    /** Returns the next row of a live agent, or null if it stays. */
    private @Nullable HeartbeatAgent afterAlive(String key, HeartbeatAgent row) {
        List<AgentReport> own = reportsOf(key).stream()
                .filter(report -> report.agent().isSameAgent(row.details()))
                .toList();
        if (own.stream().anyMatch(report -> isCurrent(report, row) && report.status() == HeartbeatAgent.LEFT)) {
            return next(row.details(), HeartbeatAgent.LEFT, row);
        }
        for (AgentReport report : own) {
            if (isCurrent(report, row) && !report.agent().equals(row.details())) {
                return next(report.agent(), HeartbeatAgent.ALIVE, row);
            }
        }
        if (!own.isEmpty() || graces.containsKey(key)) {
            return null;
        }
        if (silence.isSpared(key) && !forced.containsKey(key)) {
            pausing = true;
            return null;
        }
        return next(row.details(), HeartbeatAgent.FAILED, row);
    }

    /** Returns the next row for a name without a live agent, or null if it stays. */
    private @Nullable HeartbeatAgent afterGone(String key, @Nullable HeartbeatAgent row) {
        if (reportsOf(key).isEmpty()) {
            silence.forget(key);
        }
        List<AgentReport> current =
                reportsOf(key).stream().filter(report -> isCurrent(report, row)).toList();
        for (AgentReport report : current) {
            if (report.status() == HeartbeatAgent.ALIVE && context.mayJoin(report.agent())) {
                forced.remove(key);
                return next(report.agent(), HeartbeatAgent.ALIVE, row);
            }
        }
        if (row == null) {
            return null;
        }
        Forced request = forced.get(key);
        if (context.isObsolete(row) || (request != null && request.prune())) {
            return next(row.details(), HeartbeatAgent.NONE, row);
        }
        boolean leaves = request != null
                || current.stream()
                        .anyMatch(report -> report.status() == HeartbeatAgent.LEFT
                                && report.agent().isSameAgent(row.details()));
        return leaves && row.status() != HeartbeatAgent.LEFT ? next(row.details(), HeartbeatAgent.LEFT, row) : null;
    }

    private static boolean isCurrent(AgentReport report, @Nullable HeartbeatAgent row) {
        return report.rowIndex() == HeartbeatAgent.indexOf(row);
    }

    private HeartbeatAgent next(AgentDetails agent, int status, @Nullable HeartbeatAgent replaced) {
        return new HeartbeatAgent(agent, status, context.wallMillis(), HeartbeatAgent.indexOf(replaced));
    }

    private List<AgentReport> reportsOf(String key) {
        List<AgentReport> reports = new ArrayList<>();
        for (Session session : sessions.values()) {
            AgentReport report = session.reports.get(key);
            if (report != null) {
                reports.add(report);
            }
        }
        return reports;
    }
}
