package dev.praetor.client.admin;

import dev.praetor.client.InstanceHealth;
import dev.praetor.client.PreparedQueries;
import dev.praetor.client.PreparedQuery;
import dev.praetor.client.RefusedException;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.json.Fields;
import dev.praetor.client.services.InstanceParser;
import dev.praetor.client.watch.Permission;
import dev.praetor.client.watch.Visibility;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Implements {@link PreparedQueries} on the HTTP API. Immutable. */
public record ClientQueries(Cluster cluster) implements PreparedQueries {
    private static final String PATH = "/v1/query";

    @Override
    public String put(PreparedQuery query) {
        Optional<Fields> stored = find(query.name());
        Map<Object, Object> body = body(query, stored.orElse(Fields.of(null)));
        Optional<String> id = stored.map(found -> found.text("ID"));
        if (id.isEmpty()) {
            return cluster.call(Request.json("POST", PATH, body), RetryPolicy.NEVER)
                    .object()
                    .text("ID");
        }
        Request update = Request.json("PUT", PATH + "/" + id.get(), body);
        cluster.call(update, RetryPolicy.NEVER).requireConfirmation(update);
        return id.get();
    }

    /** Keeps the stored settings that {@link PreparedQuery} cannot express. */
    private static Map<Object, Object> body(PreparedQuery query, Fields stored) {
        Map<Object, Object> failover =
                new HashMap<>(stored.object("Service").object("Failover").tree());
        failover.put("Datacenters", query.failover());
        if (!query.failover().isEmpty()) {
            // The servers accept only one of the two.
            failover.remove("Targets");
        }
        Map<Object, Object> service = new HashMap<>(stored.object("Service").tree());
        service.putAll(Map.of(
                "Service",
                query.service(),
                "Tags",
                query.tags(),
                "OnlyPassing",
                query.onlyPassing(),
                "Failover",
                failover));
        Map<Object, Object> body = new HashMap<>(stored.tree());
        body.putAll(Map.of("Name", query.name(), "Service", service));
        // A redacted token cannot be written back.
        body.remove("Token", "<hidden>");
        return body;
    }

    private Optional<Fields> find(String name) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("The query name must not be empty.");
        }
        Visibility visibility = (previous, current) -> Set.of(new Permission("query", name));
        return cluster.withStale(false).read(Request.get(PATH), visibility).objects().stream()
                .filter(query -> query.text("Name").equalsIgnoreCase(name))
                .findFirst();
    }

    @Override
    public List<PreparedQuery> list() {
        return cluster.call(Request.get(PATH), RetryPolicy.ALWAYS).objects().stream()
                .map(ClientQueries::query)
                .sorted(Comparator.comparing(PreparedQuery::name))
                .toList();
    }

    private static PreparedQuery query(Fields query) {
        Fields service = query.object("Service");
        return new PreparedQuery(
                query.text("Name"),
                service.text("Service"),
                service.texts("Tags"),
                Boolean.TRUE.equals(service.tree().get("OnlyPassing")),
                service.object("Failover").texts("Datacenters"));
    }

    @Override
    public List<InstanceHealth> execute(String nameOrId) {
        Request execute = Request.get(PATH + "/" + Request.segment(nameOrId) + "/execute");
        AgentResponse response = cluster.send(execute, RetryPolicy.ALWAYS);
        if (response.status() != 200) {
            throw response.toRefusedException(execute);
        }
        Fields result = response.object();
        if (response.isFiltered() && result.objects("Nodes").isEmpty()) {
            cluster.requireResolvedToken(execute);
            throw new RefusedException(
                    "ACLs hide all results of the query " + nameOrId + ". The token needs service:read on \""
                            + result.text("Service") + "\" and node:read on its nodes.");
        }
        return result.objects("Nodes").stream().map(InstanceParser::health).toList();
    }

    @Override
    public void delete(String name) {
        find(name)
                .map(query -> Request.delete(PATH + "/" + query.text("ID")))
                .ifPresent(delete -> cluster.call(delete, RetryPolicy.NEVER).requireConfirmation(delete));
    }
}
