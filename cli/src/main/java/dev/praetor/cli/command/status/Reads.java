package dev.praetor.cli.command.status;

import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.terminal.Terminal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** Sends requests in parallel, and collects the reasons why parts of the report are missing. Not thread-safe. */
final class Reads {

    static final String HIDDEN = "ACLs hide the objects that you may not read";

    private final ConsulClient agent;
    private final ScopedRequests requests;
    private final Terminal terminal;
    private final Map<String, String> missing = new LinkedHashMap<>();

    /** The client must have a timeout. */
    Reads(ConsulClient agent, ScopedRequests requests, Terminal terminal) {
        this.agent = agent;
        this.requests = requests;
        this.terminal = terminal;
    }

    /** A request in flight. */
    record Pending(FutureTask<AgentResponse> task) {

        static Pending of(Callable<AgentResponse> request) {
            FutureTask<AgentResponse> task = new FutureTask<>(request);
            Thread.ofPlatform().daemon().name("status-request").start(task);
            return new Pending(task);
        }

        /** Waits for a successful response. */
        AgentResponse get() throws ClientException {
            try {
                return task.get().requireSuccess();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof ClientException failure) {
                    throw failure;
                }
                throw new IllegalStateException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ClientException("interrupted");
            }
        }
    }

    /** Starts a read that any server may serve. */
    Pending start(Target target) {
        return startOnLeader(target.with("stale", ""));
    }

    Pending startOnLeader(Target target) {
        Target scoped = requests.applyScope(target, terminal);
        return Pending.of(() -> agent.get(scoped));
    }

    /** Whether the report is certain to be about the agent's own datacenter. */
    boolean isLocal() {
        return !requests.hasDatacenter();
    }

    AclFiltering filtering(AgentResponse response) {
        return AclFiltering.of(agent, response);
    }

    /** Returns the response's JSON, or records why this part of the report is missing and returns null. */
    @Nullable
    Object optional(String part, Pending request) {
        try {
            return request.get().json();
        } catch (ClientException e) {
            miss(part, e);
            return null;
        }
    }

    void miss(String part, ClientException failure) {
        String reason = switch (failure.status()) {
            case 404 -> "the agent runs Consul";
            case 501 -> "a server is down, or runs Consul";
            default -> String.valueOf(failure.getMessage());
        };
        miss(part, reason);
    }

    void miss(String part, String reason) {
        missing.putIfAbsent(part, reason);
    }

    /** Returns one message for each reason. */
    List<String> warnings() {
        Map<String, String> parts = new LinkedHashMap<>();
        missing.forEach((part, reason) -> parts.merge(reason, part, (first, second) -> first + ", " + second));
        return parts.entrySet().stream()
                .map(entry -> "cannot show " + entry.getValue() + ": " + entry.getKey())
                .toList();
    }
}
