package dev.praetor.gossip.serf;

import dev.praetor.base.Bytes;
import dev.praetor.gossip.serf.message.MessageType;
import dev.praetor.gossip.serf.message.Messages;
import dev.praetor.gossip.serf.message.QueryMessage;
import dev.praetor.gossip.serf.message.QueryMessageCodec;
import dev.praetor.gossip.serf.message.QueryResponse;
import dev.praetor.gossip.serf.message.QueryResponseCodec;
import dev.praetor.model.wire.Unsigned;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends and handles serf queries. Responses are sent directly and, on request, also through relays (wire-gossip.md
 * section 7). Only serf's internal queries get a response, because Consul sends no others. Confined to the pool's
 * thread.
 */
final class Queries {

    private static final int QUERY_LIMIT = 1024;
    private static final int RESPONSE_LIMIT = 1024;
    private static final int TIMEOUT_MULTIPLIER = 16;

    private final SerfContext core;
    private final LamportClock clock;
    private final Relays relays;
    private final RejoinLog rejoinLog;
    private final QueryRing ring = new QueryRing();
    private final Map<String, Responder> responders = new HashMap<>();
    private final Map<Long, RunningQuery> running = new HashMap<>();
    private final @Unsigned long earliest;

    /**
     * @param earliest queries before this Lamport time are ignored
     */
    Queries(SerfContext core, LamportClock clock, Relays relays, RejoinLog rejoinLog, @Unsigned long earliest) {
        this.core = core;
        this.clock = clock;
        this.relays = relays;
        this.rejoinLog = rejoinLog;
        this.earliest = earliest;
    }

    /** Registers the responder for a query name. */
    void register(String name, Responder responder) {
        responders.put(name, responder);
    }

    @Unsigned
    long time() {
        return clock.time();
    }

    void witnessClock(@Unsigned long other) {
        clock.witnessClock(other);
    }

    /** Returns the default query timeout. */
    Duration defaultTimeout() {
        int digits = (int) Math.ceil(Math.log10(core.membership().aliveNodes() + 1.0));
        return core.settings.tuning().queryTimeUnit().multipliedBy((long) TIMEOUT_MULTIPLIER * digits);
    }

    /**
     * Broadcasts a query to all members, including this one.
     *
     * @return the reason it was not sent, or {@code null} on success
     */
    @Nullable
    String send(SerfQuery request, SerfQuery.ResponseCollector responses) {
        InetSocketAddress self = core.membership().self().address();
        Duration requested = request.timeout();
        Duration timeout = requested == null ? defaultTimeout() : requested;
        QueryMessage query = new QueryMessage(
                clock.time(),
                core.random.nextInt(Integer.MAX_VALUE),
                Bytes.wrap(self.getAddress().getAddress()),
                self.getPort(),
                core.self(),
                request.filters().isEmpty() ? null : request.filters(),
                0,
                request.relayFactor(),
                timeout,
                request.name(),
                request.payload());
        byte[] message = Messages.encode(MessageType.QUERY, query, QueryMessageCodec.INSTANCE);
        if (message.length > QUERY_LIMIT) {
            return "query exceeds limit of " + QUERY_LIMIT + " bytes";
        }
        RunningQuery run = new RunningQuery(query.lTime(), query.id(), responses);
        running.put(run.time, run);
        run.deadline(core.thread.schedule(timeout, () -> finish(run)));
        clock.getAndIncrement();
        receive(query);
        core.broadcasts.query(message);
        return null;
    }

    private void finish(RunningQuery run) {
        running.remove(run.time, run);
        run.finish();
    }

    /** Ends all queries that this member started. */
    void close() {
        for (RunningQuery run : new ArrayList<>(running.values())) {
            finish(run);
        }
    }

    /** Handles a query and returns whether to rebroadcast it. */
    boolean receive(QueryMessage query) {
        clock.witness(query.lTime());
        if (LamportClock.isBefore(query.lTime(), earliest)) {
            return false;
        }
        long now = clock.time();
        if (Long.compareUnsigned(now, QueryRing.SLOTS) > 0
                && LamportClock.isBefore(query.lTime(), now - QueryRing.SLOTS)) {
            core.log.warn(
                    "serf: received old query {} from time {} (current: {})",
                    query.name(),
                    Long.toUnsignedString(query.lTime()),
                    Long.toUnsignedString(now));
            return false;
        }
        if (!ring.add(query.lTime(), query.id())) {
            return false;
        }
        handle(query);
        return !query.has(QueryMessage.NO_BROADCAST);
    }

    private void handle(QueryMessage query) {
        List<Bytes> filters = query.filters();
        KnownMember self = core.members.get(core.self());
        Map<String, String> tags = self == null ? core.settings.tags() : self.member.tags();
        if (filters != null && !QueryFilters.match(filters, core.self(), tags, core.log)) {
            return;
        }
        InetSocketAddress source = source(query);
        if (source == null) {
            return;
        }
        rejoinLog.query(query.lTime());
        if (query.has(QueryMessage.ACKNOWLEDGE)) {
            respond(query, source, QueryMessage.ACKNOWLEDGE, null);
        }
        Responder responder = responders.get(query.name());
        if (responder == null) {
            return;
        }
        long received = core.thread.nanoTime();
        Bytes payload = query.payload();
        responder.respond(payload == null ? Bytes.EMPTY : payload, response -> {
            if (core.thread.nanoTime() - received <= query.timeout().toNanos()) {
                respond(query, source, 0, Bytes.wrap(response));
            }
        });
    }

    private static @Nullable InetSocketAddress source(QueryMessage query) {
        Bytes address = query.address();
        if (address == null || query.port() <= 0 || query.port() > 0xffff) {
            return null;
        }
        try {
            return new InetSocketAddress(InetAddress.getByAddress(address.array()), query.port());
        } catch (UnknownHostException invalid) {
            return null;
        }
    }

    private void respond(QueryMessage query, InetSocketAddress source, long flags, @Nullable Bytes payload) {
        QueryResponse response = new QueryResponse(query.lTime(), query.id(), core.self(), flags, payload);
        byte[] message = Messages.encode(MessageType.QUERY_RESPONSE, response, QueryResponseCodec.INSTANCE);
        if (message.length > RESPONSE_LIMIT) {
            core.log.error("serf: Failed to respond to query: response exceeds limit of {} bytes", RESPONSE_LIMIT);
            return;
        }
        if (source.equals(core.membership().self().address())) {
            // Deliver later, so that the caller never sees a response before its call returns.
            core.thread.execute(() -> receive(response));
            return;
        }
        core.membership().send(query.sourceNode(), source, message);
        relays.send(query, source, message);
    }

    /** Returns whether a response with this payload fits the size limit. */
    boolean fits(Bytes payload) {
        QueryResponse response = new QueryResponse(clock.time(), Integer.MAX_VALUE, core.self(), 0, payload);
        return Messages.encode(MessageType.QUERY_RESPONSE, response, QueryResponseCodec.INSTANCE).length
                <= RESPONSE_LIMIT;
    }

    /** Handles a query response. */
    void receive(QueryResponse response) {
        RunningQuery run = running.get(response.lTime());
        if (run == null) {
            core.log.warn(
                    "serf: reply for non-running query (LTime: {}, ID: {}) From: {}",
                    Long.toUnsignedString(response.lTime()),
                    Long.toUnsignedString(response.id()),
                    response.from());
            return;
        }
        if (run.id != response.id()) {
            core.log.warn(
                    "serf: query reply ID mismatch (Local: {}, Response: {})",
                    Long.toUnsignedString(run.id),
                    Long.toUnsignedString(response.id()));
            return;
        }
        if (run.onResponse(response)) {
            finish(run);
        }
    }
}
