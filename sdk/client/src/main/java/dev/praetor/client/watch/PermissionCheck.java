package dev.praetor.client.watch;

import dev.praetor.client.RefusedException;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Agents;
import dev.praetor.client.http.Calls;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.json.Fields;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Finds out whether entries are missing from a response because of ACLs. Thread-safe. */
public record PermissionCheck(Agents agents) {
    /** The agent's limit for one authorization request. */
    private static final int BATCH_SIZE = 64;

    private static final int MAX_NAMED = 3;

    /** Agents flag filtered results, except for anonymous requests and streamed health results. */
    public boolean mayBeFiltered(AgentResponse response) {
        boolean streamed = response.header("x-consul-query-backend").equals("streaming");
        return response.isFiltered()
                || response.header("x-consul-default-acl-policy").equals("deny")
                        && (agents.exchanges().token().isEmpty() || streamed && response.isEmpty());
    }

    /** Returns the exception that names missing permissions. */
    public static RefusedException denied(Collection<Permission> missing) {
        String names = missing.stream()
                .map(Permission::toString)
                .sorted()
                .limit(MAX_NAMED)
                .collect(Collectors.joining(", "));
        return new RefusedException("ACLs hide results: the token lacks " + names
                + (missing.size() > MAX_NAMED ? " and " + (missing.size() - MAX_NAMED) + " more" : "")
                + ". Use an ACL token with the required permissions.");
    }

    /** Returns the permissions that the token lacks in the datacenter that {@code read} targets. */
    public CompletableFuture<Set<Permission>> missing(Request read, Set<Permission> required) {
        Set<Permission> missing = ConcurrentHashMap.newKeySet();
        CompletableFuture<?> done = CompletableFuture.completedFuture(true);
        for (Permission prefix : required.stream().filter(Permission::isPrefix).toList()) {
            Request keys =
                    Request.get("/v1/kv/" + Request.encode(prefix.name())).with("keys", "");
            done = done.thenCompose(previous -> send(read, keys)).thenAccept(response -> {
                if (response.isFiltered() || response.status() == 403) {
                    missing.add(prefix);
                }
            });
        }
        List<Permission> named =
                required.stream().filter(each -> !each.isPrefix()).toList();
        for (int from = 0; from < named.size(); from += BATCH_SIZE) {
            List<Permission> batch = named.subList(from, Math.min(named.size(), from + BATCH_SIZE));
            done = done.thenCompose(previous -> authorize(read, batch)).thenAccept(missing::addAll);
        }
        return done.thenCompose(finished -> missing.isEmpty()
                ? CompletableFuture.completedFuture(missing)
                : requireResolvedToken(read).thenApply(resolved -> missing));
    }

    /**
     * Fails with an {@code UnreachableException} if no server can resolve the token. Such a token seems to have no
     * permissions, and only the error of a denied request tells the difference, so this reads a key.
     */
    public CompletableFuture<AgentResponse> requireResolvedToken(Request read) {
        return send(read, Request.get("/v1/kv/praetor-acl-probe"));
    }

    /** A permission counts as missing unless the agent confirms it. */
    private CompletableFuture<Set<Permission>> authorize(Request read, List<Permission> batch) {
        List<Map<String, String>> body = batch.stream()
                .map(each -> Map.of("Resource", each.resource(), "Segment", each.name(), "Access", "read"))
                .toList();
        return send(read, Request.json("POST", "/v1/internal/acl/authorize", body))
                .thenApply(response -> {
                    Set<Permission> missing = new HashSet<>(batch);
                    for (Fields result : response.status() == 200 ? response.objects() : List.<Fields>of()) {
                        if (Boolean.TRUE.equals(result.tree().get("Allow"))) {
                            missing.remove(new Permission(result.text("Resource"), result.text("Segment")));
                        }
                    }
                    return missing;
                });
    }

    private CompletableFuture<AgentResponse> send(Request read, Request probe) {
        return new Calls(agents).begin(probe.withRoutingOf(read), RetryPolicy.ALWAYS);
    }
}
