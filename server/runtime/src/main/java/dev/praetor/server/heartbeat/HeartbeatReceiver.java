package dev.praetor.server.heartbeat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.gossip.UserEvent;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.AgentReport;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatRequest;
import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.model.heartbeat.HeartbeatTimings;
import dev.praetor.model.heartbeat.RivalQuery;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.members.AllMembers;
import dev.praetor.state.table.Names;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The agents that are attached to this server. It holds their heartbeats, notices when these stop, and collects the
 * changes that {@link HeartbeatReporter} sends to the leader. Thread-safe. The lock is not held during responses.
 */
final class HeartbeatReceiver {

    /** The estimated size of an attached agent with its held call, in bytes. Its connection is counted separately. */
    private static final int AGENT_BYTES = 2048;

    /** Each response brings a new heartbeat, so this bounds the load that a stream of events causes. */
    private static final int MAX_EARLY_RESPONSES_PER_TICK = 500;

    /**
     * A server that is cut off sends this many agents away per tick, or more to finish within {@link #MAX_EVACUATION}. All
     * servers are cut off during a slow election, and moving every agent at once would cost a handshake each.
     */
    static final int MIN_SENT_AWAY_PER_TICK = 50;

    /** Well within {@link Liveness#MAX_EXTENSION}. */
    private static final Duration MAX_EVACUATION = Duration.ofMinutes(2);

    /** Anyone can send these queries, and an agent's own processes need only a few. */
    static final int MAX_RIVAL_QUERIES = 16;

    private final AllMembers members;
    private final Clock clock;
    private final HeapPool memory = HeapPool.of(HeapShare.ATTACHED_AGENTS);

    /** By lowercase name. */
    @GuardedBy("this")
    private final Map<String, Attachment> attached = new HashMap<>();

    /** The latest change of each agent that the session has not sent. Null while there is no session. */
    @GuardedBy("this")
    private @Nullable SequencedMap<String, AgentReport> unreported;

    @GuardedBy("this")
    private final RecentEvents events;

    @GuardedBy("this")
    private Conditions conditions = new Conditions(HeartbeatTimings.DEFAULT, new ServerList(List.of(), 0), false);

    /** The total time in which this server had a backlog of handshakes, in nanoseconds. */
    @GuardedBy("this")
    private long backlogTime;

    @GuardedBy("this")
    private long tickedAt;

    /** @param cutOff whether this server's reports do not reach a leader */
    record Conditions(HeartbeatTimings timings, ServerList servers, boolean cutOff) {}

    /** Which process sends an agent's heartbeats to this server. */
    enum Holder {
        NONE,
        THIS_PROCESS,
        ANOTHER_PROCESS
    }

    private record HeldCall(HeartbeatRequest request, PendingReply<HeartbeatResponse> reply, long until) {}

    /** @param processSecret of the process that is being checked */
    private record HeldQuery(byte[] processSecret, PendingReply<Boolean> reply) {}

    private static final class Attachment {
        AgentReport report;
        long expires;
        long overdueAt;

        /** Null while only a pending process has sent heartbeats. */
        @Nullable
        String processSecret;

        /** The calls of {@link #findRival} that wait for the next heartbeat. */
        List<HeldQuery> rivalQueries = List.of();

        long rivalQueriesEnd;

        /** The receiver's {@code backlogTime} at the last heartbeat. */
        long backlogTimeBefore;

        /** Whether the agent is told that this server is cut off. */
        boolean sentAway;

        @Nullable
        HeldCall held;

        /** Whether the agent should get a response before its next heartbeat is due. */
        boolean hasNews;

        Attachment(AgentReport report) {
            this.report = report;
        }

        /**
         * Returns the responses to send once the lock is released.
         *
         * @param heard whether the holder has just sent a heartbeat. An earlier check may have made the process in question
         *     the holder, and it is not its own rival
         */
        List<Runnable> endRivalQueries(boolean heard) {
            if (rivalQueries.isEmpty()) {
                return List.of();
            }
            List<Runnable> responses = new ArrayList<>();
            for (HeldQuery query : rivalQueries) {
                boolean found = heard && !isHeldBy(query.processSecret());
                responses.add(() -> query.reply().succeed(found));
            }
            rivalQueries = List.of();
            return List.copyOf(responses);
        }

        boolean isHeldBy(byte[] secret) {
            return processSecret != null && MessageDigest.isEqual(processSecret.getBytes(UTF_8), secret);
        }
    }

    /** @param epoch a random number other than 0 */
    HeartbeatReceiver(AllMembers members, Clock clock, long epoch) {
        this.members = members;
        this.clock = clock;
        this.events = new RecentEvents(epoch);
        this.tickedAt = clock.nanoTime();
    }

    /**
     * Counts a heartbeat that has passed all checks.
     *
     * @throws RpcException if there is no memory for another agent
     */
    Reply<HeartbeatResponse> receive(HeartbeatRequest request) {
        String key = Names.lower(request.agent().name());
        HeldCall superseded;
        List<Runnable> rivalResponses;
        Reply<HeartbeatResponse> reply;
        synchronized (this) {
            long now = clock.nanoTime();
            boolean isNewProcess = holder(request.agent(), request.processSecret()) != Holder.THIS_PROCESS;
            Attachment attachment = attach(key, request.agent(), request.leaving());
            attachment.processSecret = request.processSecret();
            restartTimers(attachment, now);
            rivalResponses = attachment.endRivalQueries(true);
            superseded = attachment.held;
            attachment.held = null;
            if (events.isOwn(request.cursor()) && !isNewProcess) {
                attachment.held = new HeldCall(
                        request,
                        new PendingReply<>(),
                        now + conditions.timings().interval().toNanos());
                reply = attachment.held.reply();
            } else {
                reply = Reply.of(response(key, request, conditions.cutOff(), false, now));
            }
        }
        if (superseded != null) {
            superseded.reply().fail(new RpcException("Another heartbeat has arrived for this node"));
        }
        send(rivalResponses);
        return reply;
    }

    /**
     * Responds to a process that is not admitted yet. Its heartbeat keeps a live node alive, because the agent may have
     * restarted just before its time ran out, but changes nothing else.
     *
     * @throws RpcException if there is no memory for another agent
     */
    synchronized HeartbeatResponse receivePending(HeartbeatRequest request) {
        String key = Names.lower(request.agent().name());
        long now = clock.nanoTime();
        HeartbeatAgent row = members.row(key);
        if (row != null && HeartbeatAgent.statusOf(request.agent(), row) == HeartbeatAgent.ALIVE) {
            Attachment own = attachmentOf(request.agent());
            restartTimers(own == null ? attach(key, row.details(), false) : own, now);
        }
        return response(key, request, conditions.cutOff(), true, now);
    }

    @GuardedBy("this")
    private void restartTimers(Attachment attachment, long now) {
        attachment.expires = now + conditions.timings().expiry().toNanos();
        attachment.overdueAt = now + conditions.timings().overdue().toNanos();
        attachment.backlogTimeBefore = backlogTime;
    }

    @GuardedBy("this")
    private @Nullable Attachment attachmentOf(AgentDetails agent) {
        Attachment attachment = attached.get(Names.lower(agent.name()));
        return attachment != null && attachment.report.agent().isSameAgent(agent) ? attachment : null;
    }

    /** A process that has asked to leave is no obstacle to the next one. */
    synchronized Holder holder(AgentDetails agent, String processSecret) {
        Attachment attachment = attachmentOf(agent);
        if (attachment == null || attachment.processSecret == null) {
            return Holder.NONE;
        }
        if (attachment.isHeldBy(processSecret.getBytes(UTF_8))) {
            return Holder.THIS_PROCESS;
        }
        return attachment.report.status() == HeartbeatAgent.LEFT ? Holder.NONE : Holder.ANOTHER_PROCESS;
    }

    /**
     * Returns whether another process holds an agent and is running: it gets an early response, and must send the next
     * heartbeat. A query beyond the limits finds no rival, so that a flood cannot lock out a restarted agent.
     */
    synchronized Reply<Boolean> findRival(RivalQuery query) {
        Attachment attachment = attachmentOf(query.agent());
        if (attachment == null
                || attachment.rivalQueries.size() >= MAX_RIVAL_QUERIES
                || query.processSecret().length() > AgentRules.MAX_LENGTH
                || holder(query.agent(), query.processSecret()) != Holder.ANOTHER_PROCESS) {
            return Reply.of(false);
        }
        if (attachment.rivalQueries.isEmpty()) {
            attachment.rivalQueries = new ArrayList<>();
            attachment.rivalQueriesEnd =
                    clock.nanoTime() + conditions.timings().patience().toNanos();
            attachment.hasNews = true;
        }
        PendingReply<Boolean> found = new PendingReply<>();
        attachment.rivalQueries.add(new HeldQuery(query.processSecret().getBytes(UTF_8), found));
        return found;
    }

    @GuardedBy("this")
    private Attachment attach(String key, AgentDetails agent, boolean leaving) {
        HeartbeatAgent row = members.row(key);
        int wanted = leaving ? HeartbeatAgent.LEFT : HeartbeatAgent.ALIVE;
        AgentReport report = new AgentReport(agent, wanted, HeartbeatAgent.indexOf(row), false);
        Attachment attachment = attached.get(key);
        if (attachment == null) {
            if (!memory.tryReserve(AGENT_BYTES)) {
                throw new RpcException("This server has too many agents without gossip: they use the limit of "
                        + memory.describeLimit() + "; " + HeapShare.REMEDY);
            }
            attachment = new Attachment(report);
            attached.put(key, attachment);
        } else if (attachment.report.equals(report) && HeartbeatAgent.statusOf(agent, row) == wanted) {
            attachment.hasNews |= leaving;
            return attachment;
        } else if (!attachment.report.agent().isSameAgent(agent)) {
            attachment.processSecret = null;
        }
        attachment.report = report;
        queue(key, report);
        return attachment;
    }

    @GuardedBy("this")
    private void queue(String key, AgentReport report) {
        if (unreported != null) {
            unreported.put(key, report);
        }
    }

    /** Tells an agent that its row has changed, so that its next heartbeat refers to the new row. */
    synchronized void rowChanged(String name) {
        Attachment attachment = attached.get(Names.lower(name));
        if (attachment != null) {
            attachment.hasNews = true;
        }
    }

    synchronized void relay(UserEvent event) {
        events.add(event, clock.nanoTime());
    }

    synchronized void update(Conditions changed) {
        conditions = changed;
    }

    /**
     * Responds to the heartbeats that are due or have news, and detaches the agents that have gone silent.
     *
     * @param hasBacklog whether this server cannot keep up with new connections. That time does not count as silence,
     *     because an agent that has lost its connection may be unable to get another
     */
    void tick(boolean hasBacklog) {
        List<Runnable> responses = new ArrayList<>();
        synchronized (this) {
            long now = clock.nanoTime();
            backlogTime += hasBacklog
                    ? Math.min(now - tickedAt, conditions.timings().patience().toNanos())
                    : 0;
            tickedAt = now;
            long maySendAway =
                    Math.max(MIN_SENT_AWAY_PER_TICK, attached.size() / MAX_EVACUATION.dividedBy(HeartbeatTimings.TICK));
            int early = 0;
            for (Iterator<Map.Entry<String, Attachment>> all =
                            attached.entrySet().iterator();
                    all.hasNext(); ) {
                Map.Entry<String, Attachment> entry = all.next();
                String key = entry.getKey();
                Attachment attachment = entry.getValue();
                HeldCall held = attachment.held;
                if (!conditions.cutOff()) {
                    attachment.sentAway = false;
                } else if (held != null && !attachment.sentAway && maySendAway-- > 0) {
                    attachment.sentAway = true;
                    attachment.hasNews = true;
                }
                if (held != null
                        && (now - held.until() >= 0
                                || (hasNews(key, attachment, held) && early++ < MAX_EARLY_RESPONSES_PER_TICK))) {
                    HeartbeatResponse response = response(key, held.request(), attachment.sentAway, false, now);
                    responses.add(() -> held.reply().succeed(response));
                    attachment.held = null;
                    attachment.hasNews = false;
                }
                long extension = Math.min(backlogTime - attachment.backlogTimeBefore, Liveness.MAX_EXTENSION.toNanos());
                boolean hasExpired = now - attachment.expires >= extension;
                if (hasExpired || now - attachment.rivalQueriesEnd >= 0) {
                    responses.addAll(attachment.endRivalQueries(false));
                }
                if (hasExpired) {
                    all.remove();
                    memory.release(AGENT_BYTES);
                    queue(key, new AgentReport(attachment.report.agent(), HeartbeatAgent.FAILED, 0, false));
                } else if (now - attachment.overdueAt >= 0) {
                    markOverdue(key, attachment);
                }
            }
        }
        send(responses);
    }

    @GuardedBy("this")
    private void markOverdue(String key, Attachment attachment) {
        AgentReport report = attachment.report;
        if (report.status() == HeartbeatAgent.ALIVE && !report.overdue()) {
            attachment.report = new AgentReport(report.agent(), report.status(), report.rowIndex(), true);
            queue(key, attachment.report);
        }
    }

    @GuardedBy("this")
    private boolean hasNews(String key, Attachment attachment, HeldCall held) {
        return attachment.hasNews || events.hasNews(key, held.request().cursor());
    }

    @GuardedBy("this")
    private HeartbeatResponse response(
            String key, HeartbeatRequest request, boolean cutOff, boolean pending, long now) {
        HeartbeatAgent row = members.row(key);
        ServerList servers = conditions.servers();
        return new HeartbeatResponse(
                HeartbeatAgent.statusOf(request.agent(), row),
                HeartbeatAgent.indexOf(row),
                cutOff,
                conditions.timings().timeout(),
                members.approximateCount(),
                servers.hash(),
                request.serversHash() == servers.hash() ? null : servers.servers(),
                events.cursor(),
                events.missedBy(key, request, now),
                pending,
                "",
                Duration.ZERO,
                "");
    }

    /** Forgets all agents without reporting them as failed. Those with a held call are told to send a new heartbeat. */
    void detachAll() {
        List<Runnable> responses = new ArrayList<>();
        synchronized (this) {
            for (Map.Entry<String, Attachment> entry : attached.entrySet()) {
                responses.addAll(entry.getValue().endRivalQueries(false));
                HeldCall held = entry.getValue().held;
                if (held != null) {
                    HeartbeatResponse response = response(
                            entry.getKey(), held.request(), entry.getValue().sentAway, false, clock.nanoTime());
                    responses.add(() -> held.reply().succeed(response));
                }
            }
            memory.release((long) AGENT_BYTES * attached.size());
            attached.clear();
        }
        send(responses);
    }

    private static void send(List<Runnable> responses) {
        responses.forEach(response -> Tasks.run("heartbeat_response", response));
    }

    /** Starts collecting changes for a new session, beginning with every attached agent. */
    synchronized void startReports() {
        unreported = new LinkedHashMap<>();
        for (Map.Entry<String, Attachment> entry : attached.entrySet()) {
            queue(entry.getKey(), entry.getValue().report);
        }
    }

    synchronized void stopReports() {
        unreported = null;
    }

    synchronized boolean hasReports() {
        return unreported != null && !unreported.isEmpty();
    }

    synchronized List<AgentReport> takeReports(int limit) {
        List<AgentReport> taken = new ArrayList<>();
        while (unreported != null && !unreported.isEmpty() && taken.size() < limit) {
            taken.add(unreported.pollFirstEntry().getValue());
        }
        return taken;
    }

    /** Returns the number of attached agents. */
    synchronized int size() {
        return attached.size();
    }
}
