package dev.praetor.cli.command;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A session that is renewed until it is closed or the servers have ended it. Thread-safe.
 *
 * <p>The session is <em>confirmed</em> until one TTL after the last successful renewal was sent. A lock holder may work
 * only during that time. The servers can end the session right after a renewal, for example because its node fails, so
 * its lock delay must cover the TTL and the time that the holder needs to stop.
 *
 * <p>A renewal can hang, so each has its own thread, and neither the next renewal nor the deadline waits for it. A
 * renewal that arrives late only extends the session.
 */
public final class RenewedSession implements AutoCloseable {

    /** Equal to the servers' default lock delay. */
    public static final Duration TTL = Duration.ofSeconds(15);

    /** Leaves most of the TTL for an outage, such as a restart of the agent. */
    private static final Duration RENEW_INTERVAL = Duration.ofSeconds(2);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final Context context;
    private final String id;
    private final AtomicLong renewedAt;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /**
     * The connection and the time source of a session.
     *
     * @param agent returns the client with the current token
     * @param scope adds the datacenter and tenant to a request
     */
    public record Context(Supplier<ConsulClient> agent, UnaryOperator<Target> scope, Clock clock, Timers timers) {

        private AgentResponse put(String action, byte[] body) throws ClientException {
            return agent.get().put(scope.apply(new Target("/v1/session/" + action)), body);
        }
    }

    private RenewedSession(Context context, String id, long createdAt) {
        this.context = context;
        this.id = id;
        this.renewedAt = new AtomicLong(createdAt);
    }

    /**
     * Creates a session, by default on the agent's node and with its health check.
     *
     * @param fields further fields of the request, such as {@code Behavior}
     */
    public static RenewedSession create(Context context, String name, Map<String, ?> fields) throws ClientException {
        Map<String, Object> body = new TreeMap<>(fields);
        body.put("Name", name);
        body.put("TTL", TTL.toSeconds() + "s");
        long sentAt = context.clock().nanoTime();
        AgentResponse response = context.put("create", IndentedJson.compact(body));
        RenewedSession session = new RenewedSession(context, Fields.text(response.object(), "ID"), sentAt);
        session.keepRenewing();
        return session;
    }

    public String id() {
        return id;
    }

    /** Returns the time until one TTL after the last successful renewal was sent, which is negative afterward. */
    public Duration remaining() {
        return TTL.minus(sinceRenewal());
    }

    private Duration sinceRenewal() {
        return Duration.ofNanos(context.clock().nanoTime() - renewedAt.get());
    }

    public boolean isConfirmed() {
        return !ended.isDone() && remaining().isPositive();
    }

    /** Returns a future that completes as soon as the session is not confirmed. Its actions must not block. */
    public CompletableFuture<Void> whenUnconfirmed() {
        CompletableFuture<Void> unconfirmed = ended.copy();
        completeAtDeadline(unconfirmed);
        return unconfirmed;
    }

    private void completeAtDeadline(CompletableFuture<Void> unconfirmed) {
        if (isConfirmed()) {
            context.timers().schedule(remaining(), () -> completeAtDeadline(unconfirmed));
        } else {
            unconfirmed.complete(null);
        }
    }

    private void keepRenewing() {
        if (ended.isDone()) {
            return;
        }
        if (sinceRenewal().compareTo(RENEW_INTERVAL) >= 0) {
            long sentAt = context.clock().nanoTime();
            Thread renewal = Thread.ofVirtual().name("session-renewal").start(() -> renew(sentAt));
            // A later response would confirm nothing. Interrupting a virtual thread closes its socket.
            context.timers().schedule(TTL, renewal::interrupt);
        }
        context.timers().schedule(RETRY_INTERVAL, this::keepRenewing);
    }

    private void renew(long sentAt) {
        try {
            AgentResponse response = context.put("renew/" + id, new byte[0]);
            // A proxy's own 404 or 200 says nothing about the session.
            if (response.status() == 404 && response.text().startsWith("Session id ")) {
                ended.complete(null);
            } else if (!response.objects().isEmpty()) {
                renewedAt.updateAndGet(latest -> sentAt - latest > 0 ? sentAt : latest);
            }
        } catch (ClientException ignored) {
            // The next attempt is already scheduled.
        }
    }

    /** Destroys the session, which releases or deletes the keys that it holds. */
    @Override
    public void close() {
        ended.complete(null);
        try {
            context.put("destroy/" + id, new byte[0]).requireSuccess();
        } catch (ClientException ignored) {
            // The session will expire when its TTL runs out.
        }
    }
}
