package dev.praetor.cli.command;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** A session that a background thread renews until it is closed. Create and close it on the same thread. */
public final class RenewedSession implements AutoCloseable {

    private static final Duration TTL = Duration.ofSeconds(15);
    private static final Duration RENEW_INTERVAL = TTL.dividedBy(2);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final ConsulClient agent;
    private final UnaryOperator<Target> scope;
    private final String id;
    private final Thread renewal;

    private RenewedSession(ConsulClient agent, UnaryOperator<Target> scope, String id) {
        this.agent = agent;
        this.scope = scope;
        this.id = id;
        renewal = Thread.ofVirtual().name("session-renewal").start(this::renew);
    }

    /**
     * Creates a session tied to the agent's node.
     *
     * @param scope adds the datacenter and tenant to a request
     * @param behavior the session's invalidation behavior; empty for the default
     */
    public static RenewedSession create(ConsulClient agent, UnaryOperator<Target> scope, String name, String behavior)
            throws ClientException {
        return create(agent, scope, name, behavior, Map.of());
    }

    /**
     * Creates a session in another datacenter, where the agent's node is not registered. It has no health checks, so
     * only its TTL can invalidate it.
     */
    public static RenewedSession createAt(
            ConsulClient agent, UnaryOperator<Target> scope, String node, String name, String behavior)
            throws ClientException {
        return create(agent, scope, name, behavior, Map.of("Checks", List.of(), "NodeChecks", List.of(), "Node", node));
    }

    private static RenewedSession create(
            ConsulClient agent, UnaryOperator<Target> scope, String name, String behavior, Map<String, ?> fields)
            throws ClientException {
        Map<String, Object> body = new LinkedHashMap<>(Map.of("Name", name));
        body.putAll(new TreeMap<>(fields));
        body.put("TTL", TTL.toSeconds() + "s");
        Fields.putIfSet(body, "Behavior", behavior);
        AgentResponse response = agent.put(scope.apply(new Target("/v1/session/create")), IndentedJson.compact(body));
        return new RenewedSession(agent, scope, Fields.text(response.object(), "ID"));
    }

    public String id() {
        return id;
    }

    /** Renews at half the TTL. After a failure, retries every second until the TTL has passed. */
    private void renew() {
        long lastRenewal = System.nanoTime();
        Duration pause = RENEW_INTERVAL;
        try {
            while (System.nanoTime() - lastRenewal <= TTL.toNanos()) {
                Thread.sleep(pause);
                try {
                    AgentResponse response = send("renew");
                    if (response.status() == 404) {
                        return;
                    }
                    response.requireSuccess();
                    lastRenewal = System.nanoTime();
                    pause = RENEW_INTERVAL;
                } catch (ClientException e) {
                    pause = RETRY_INTERVAL;
                }
            }
        } catch (InterruptedException closed) {
            // The session was closed.
        }
    }

    private AgentResponse send(String action) throws ClientException {
        return agent.put(scope.apply(new Target("/v1/session/" + action + "/" + id)));
    }

    /** Destroys the session, which releases or deletes the keys that it holds. */
    @Override
    public void close() {
        renewal.interrupt();
        try {
            send("destroy").requireSuccess();
        } catch (ClientException ignored) {
            // The session will expire when its TTL runs out.
        }
    }
}
