package dev.praetor.client.services;

import dev.praetor.client.Balancer;
import dev.praetor.client.Balancing;
import dev.praetor.client.Instance;
import dev.praetor.client.InstanceHealth;
import dev.praetor.client.Lookup;
import dev.praetor.client.NoInstanceException;
import dev.praetor.client.RefusedException;
import dev.praetor.client.Registration;
import dev.praetor.client.Service;
import dev.praetor.client.Services;
import dev.praetor.client.Watch;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.json.Fields;
import dev.praetor.client.watch.Permission;
import dev.praetor.client.watch.Visibility;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Implements {@link Services} on the HTTP API. Thread-safe.
 *
 * @param registrations the client's open registrations by ID, in a concurrent map
 */
public record ClientServices(Cluster cluster, Map<String, Registration> registrations) implements Services {
    @Override
    public Registration register(Service service) {
        ClientRegistration registration =
                new ClientRegistration(cluster.requirePresent(), Definition.of(service), registrations);
        registration.awaitFirstRegistration();
        return registration;
    }

    private static Request all(Lookup lookup) {
        Request request = Request.get("/v1/health/service/" + Request.encode(lookup.service()));
        for (String tag : lookup.tags()) {
            request = request.with("tag", tag);
        }
        return lookup.filter().isEmpty() ? request : request.with("filter", lookup.filter());
    }

    private static Request healthy(Lookup lookup) {
        return lookup.includesWarning() ? all(lookup) : all(lookup).with("passing", "");
    }

    private static Visibility visibility(Lookup lookup) {
        return new InstanceVisibility(lookup.service());
    }

    @Override
    public List<Instance> instances(String name) {
        return instances(Lookup.service(name));
    }

    @Override
    public List<Instance> instances(Lookup lookup) {
        return InstanceParser.healthy(cluster.read(healthy(lookup), visibility(lookup)), lookup);
    }

    @Override
    public Watch<List<Instance>> watch(String name) {
        return watch(Lookup.service(name));
    }

    @Override
    public Watch<List<Instance>> watch(Lookup lookup) {
        return cluster.watch(healthy(lookup), visibility(lookup), response -> InstanceParser.healthy(response, lookup));
    }

    @Override
    public List<InstanceHealth> health(Lookup lookup) {
        return InstanceParser.all(cluster.read(all(lookup), visibility(lookup)));
    }

    @Override
    public Watch<List<InstanceHealth>> watchHealth(Lookup lookup) {
        return cluster.watch(all(lookup), visibility(lookup), InstanceParser::all);
    }

    @Override
    public SortedMap<String, Set<String>> list() {
        return tagsByService(cluster.read(Request.get("/v1/catalog/services"), anyService()));
    }

    @Override
    public Watch<SortedMap<String, Set<String>>> watchList() {
        return cluster.watch(Request.get("/v1/catalog/services"), anyService(), ClientServices::tagsByService);
    }

    private static Visibility anyService() {
        return Visibility.whenEmpty(Permission.service(""), Permission.node(""));
    }

    private static SortedMap<String, Set<String>> tagsByService(AgentResponse response) {
        Fields tags = response.object();
        SortedMap<String, Set<String>> services = new TreeMap<>();
        tags.tree().keySet().forEach(name -> services.put(name.toString(), Set.copyOf(tags.texts(name.toString()))));
        return Collections.unmodifiableSortedMap(services);
    }

    @Override
    public SortedMap<String, List<InstanceHealth>> all() {
        Request request = Request.get("/v1/praetor/health");
        AgentResponse response = cluster.send(request, RetryPolicy.ALWAYS);
        SortedMap<String, List<InstanceHealth>> services = new TreeMap<>();
        if (response.status() == 404 || response.status() == 501) {
            for (String name : list().keySet()) {
                services.put(name, health(name));
            }
            services.values().removeIf(List::isEmpty);
        } else {
            services.putAll(InstanceParser.byService(
                    cluster.requireVisible(request, response.requireSuccess(request), anyService())));
        }
        return Collections.unmodifiableSortedMap(services);
    }

    @Override
    public boolean deregister(String id) {
        requireLocal();
        Registration open = registrations.get(id);
        if (open != null) {
            open.close();
        }
        return sendToOwner(id, Request.put("/v1/agent/service/deregister/" + Request.segment(id), "")) || open != null;
    }

    @Override
    public void enableMaintenance(String id, String reason) {
        maintain(id, maintenance(id).with("enable", "true").with("reason", reason));
    }

    @Override
    public void disableMaintenance(String id) {
        maintain(id, maintenance(id).with("enable", "false"));
    }

    private static Request maintenance(String id) {
        return Request.put("/v1/agent/service/maintenance/" + Request.segment(id), "");
    }

    private void maintain(String id, Request request) {
        requireLocal();
        if (!sendToOwner(id, request)) {
            throw new RefusedException(
                    "None of the agents " + cluster.agents().addresses() + " has an instance with the ID " + id
                            + ". Pass the service ID, not the name, and use the agent that it is registered with.");
        }
    }

    /** The agent would ignore the datacenter and change a local instance with the same ID. */
    private void requireLocal() {
        if (!cluster.requirePresent().datacenter().isEmpty()) {
            throw new IllegalStateException(
                    "Instances can be changed only through their own agent, not through the view for "
                            + cluster.datacenter() + ".");
        }
    }

    private boolean sendToOwner(String id, Request request) {
        return AgentSearch.tryEach(cluster.agents(), agent -> {
            if (cluster.agents().addresses().size() > 1) {
                // A silent agent can be skipped after a read, but not after the write.
                agent.call(Request.get("/v1/agent/service/" + Request.segment(id)), RetryPolicy.ALWAYS);
            }
            AgentResponse response = agent.call(request, RetryPolicy.NEVER);
            if (response.isNotFound()) {
                return false;
            }
            response.requireConfirmation(request);
            return true;
        });
    }

    @Override
    public Balancer balancer(String name, Balancing strategy) {
        return balancer(Lookup.service(name), strategy);
    }

    @Override
    public Balancer balancer(Lookup lookup, Balancing strategy) {
        Watch<List<Instance>> watch = cluster.watch(
                healthy(lookup),
                cluster.listeners(),
                visibility(lookup),
                (response, warnings) -> InstanceParser.healthy(response, lookup),
                List.of());
        return new ClientBalancer(
                watch,
                new InstanceSelector(strategy, cluster.agents().thread()::nanoTime),
                List.of(),
                () -> new NoInstanceException("There is no healthy instance of " + lookup + ". " + hint()));
    }

    /** Sends no request: it runs for every failed call, so the failed service's traffic would move to the agent. */
    private String hint() {
        return cluster.agents().reachability().isUnreachable()
                ? "The cluster is unreachable. Use orElse, or PraetorClient.builder().lastKnown(…)."
                : "Check its name and its health checks, or use orElse.";
    }
}
