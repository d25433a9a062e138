package dev.praetor.client;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * Service registration and discovery.
 *
 * {@snippet lang = java :
 * client.services().register(Service.named("web").port(8080)).untilShutdown();
 * List<Instance> all = client.services().instances("orders");
 * }
 *
 * <p>Lookups throw {@link RefusedException} instead of returning an empty list if ACLs hide every instance. A token
 * needs {@code service:read} and {@code node:read} to see an instance. Thread-safe.
 */
public interface Services {

    /**
     * Registers an instance until the returned registration is closed. Returns within the call timeout. If no agent has
     * responded by then, the client keeps trying in the background.
     *
     * @param service the instance to register
     * @return the registration; close it to deregister the instance
     * @throws RefusedException if the agent rejects the service
     */
    Registration register(Service service);

    /**
     * Returns the healthy instances of a service. If their share is below the service's protect threshold, failing
     * instances are included, as they are in watches and balancers.
     *
     * @param name the service name, such as {@code web}
     * @return the instances; empty if there are none
     */
    List<Instance> instances(String name);

    /**
     * Watches the healthy instances of a service.
     *
     * @param name the service name, such as {@code web}
     * @return a watch whose value is empty while there are no healthy instances
     */
    Watch<List<Instance>> watch(String name);

    /**
     * Returns a client-side load balancer over the healthy instances of a service. Create one per service and reuse it.
     *
     * @param name the service name, such as {@code orders}
     * @param strategy the load balancing strategy
     * @return the balancer
     */
    Balancer balancer(String name, Balancing strategy);

    /**
     * Returns the healthy instances that match a lookup.
     *
     * @param lookup the service, tags and filter
     * @return the instances; empty if there are none
     */
    List<Instance> instances(Lookup lookup);

    /**
     * Watches the healthy instances that match a lookup.
     *
     * @param lookup the service, tags and filter
     * @return a watch whose value is empty while there are no such instances
     */
    Watch<List<Instance>> watch(Lookup lookup);

    /**
     * Returns a client-side load balancer over the healthy instances that match a lookup.
     *
     * @param lookup the service, tags and filter
     * @param strategy the load balancing strategy
     * @return the balancer
     */
    Balancer balancer(Lookup lookup, Balancing strategy);

    /**
     * Returns the services in the catalog that the token may read, healthy or not.
     *
     * @return the tags of each service, by service name
     * @throws RefusedException if ACLs hide all services
     */
    SortedMap<String, Set<String>> list();

    /**
     * Watches the services in the catalog that the token may read, healthy or not.
     *
     * @return a watch of the tags of each service, by service name
     */
    Watch<SortedMap<String, Set<String>>> watchList();

    /**
     * Returns all instances of a service, including unhealthy ones, with their nodes and checks.
     *
     * @param name the service name, such as {@code web}
     * @return the instances; empty if there are none
     */
    default List<InstanceHealth> health(String name) {
        return health(Lookup.service(name));
    }

    /**
     * Returns all instances that match a lookup, including unhealthy ones, with their nodes and checks.
     *
     * @param lookup the service, tags and filter
     * @return the instances; empty if there are none
     */
    List<InstanceHealth> health(Lookup lookup);

    /**
     * Returns all instances of all services, including unhealthy ones. This takes one request with Praetor, and one per
     * service with Consul.
     *
     * @return the instances by service name
     */
    SortedMap<String, List<InstanceHealth>> all();

    /**
     * Watches all instances that match a lookup, including unhealthy ones.
     *
     * @param lookup the service, tags and filter
     * @return a watch that also changes when a check's status or output does
     */
    Watch<List<InstanceHealth>> watchHealth(Lookup lookup);

    /**
     * Deregisters an instance from the client's agents. If this client registered it, closes its {@link Registration}.
     * An instance that another running client keeps registered will return.
     *
     * @param id the service ID, not the service name
     * @return {@code true} if the instance was registered
     */
    boolean deregister(String id);

    /**
     * Puts an instance on one of the client's agents into maintenance mode, which removes it from discovery.
     *
     * @param id the service ID, not the service name
     * @param reason the reason to show to operators; may be empty
     * @throws RefusedException if no agent knows the instance
     */
    void enableMaintenance(String id, String reason);

    /**
     * Takes an instance out of maintenance mode.
     *
     * @param id the service ID, not the service name
     * @throws RefusedException if no agent knows the instance
     */
    void disableMaintenance(String id);
}
