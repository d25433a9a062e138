package dev.praetor.client.services;

import dev.praetor.client.Balancer;
import dev.praetor.client.Balancing;
import dev.praetor.client.Instance;
import dev.praetor.client.NoInstanceException;
import dev.praetor.client.PraetorException;
import dev.praetor.client.Registration;
import dev.praetor.client.Service;
import dev.praetor.client.Services;
import dev.praetor.client.Watch;
import dev.praetor.client.core.Cluster;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.watch.LiveWatch;
import java.util.List;
import java.util.Map;

/** Implements {@link Services} on the HTTP API. Immutable. */
public record ClientServices(Cluster cluster) implements Services {

    @Override
    public Registration register(Service service) {
        ClientRegistration registration = new ClientRegistration(cluster, Definition.of(service));
        registration.awaitFirst();
        return registration;
    }

    private static Request healthy(String name) {
        return Request.get("/v1/health/service/" + Request.encoded(name)).with("passing", "");
    }

    @Override
    public List<Instance> instances(String name) {
        return InstanceParser.instances(cluster.call(healthy(name), RetryPolicy.ALWAYS));
    }

    @Override
    public Watch<List<Instance>> watch(String name) {
        return cluster.watch(healthy(name), InstanceParser::instances);
    }

    @Override
    public Balancer balancer(String name, Balancing strategy) {
        LiveWatch<List<Instance>> watch = cluster.watch(healthy(name), InstanceParser::instances);
        cluster.afterOneCall(() -> watch.standIn(List.of()));
        return new ClientBalancer(
                watch,
                new InstanceSelector(strategy, cluster.agents().thread()::nanoTime),
                List.of(),
                () -> none(name));
    }

    private NoInstanceException none(String name) {
        return new NoInstanceException("There is no healthy instance of " + name + ". " + hint());
    }

    /** Skips the catalog lookup if the cluster is known to be unreachable, so that the balancer fails fast. */
    private String hint() {
        if (!cluster.agents().contact().isLost()) {
            try {
                Object all = cluster.call(Request.get("/v1/catalog/services"), RetryPolicy.ALWAYS)
                        .json();
                return "Registered services: " + (all instanceof Map<?, ?> services ? services.keySet() : List.of())
                        + " (healthy or not). Register it, or use orElse.";
            } catch (PraetorException away) {
                // Reported below.
            }
        }
        return "The cluster is unreachable. Use orElse, or PraetorClient.builder().lastKnown(…).";
    }
}
